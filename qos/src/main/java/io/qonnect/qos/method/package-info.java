/** Ranking methods that convert raw values into scores: Borda, WeightedSum, TOPSIS and Proportional. */
@NullMarked
package io.qonnect.qos.method;

import org.jspecify.annotations.NullMarked;
