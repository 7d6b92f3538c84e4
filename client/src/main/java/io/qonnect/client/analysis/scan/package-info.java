/** Estimates what the workloads of clusters without QONNECT cost and emit, and where they would do better. */
@NullMarked
package io.qonnect.client.analysis.scan;

import org.jspecify.annotations.NullMarked;
