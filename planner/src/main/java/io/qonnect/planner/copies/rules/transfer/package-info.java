/** The rules that move the data of a component from one cluster to another, once its destination is chosen. */
@NullMarked
package io.qonnect.planner.copies.rules.transfer;

import org.jspecify.annotations.NullMarked;
