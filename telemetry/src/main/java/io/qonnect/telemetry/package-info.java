/** Metrics, health and traces, which all processes offer in the same way. */
@NullMarked
package io.qonnect.telemetry;

import org.jspecify.annotations.NullMarked;
