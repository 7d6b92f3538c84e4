/** The metrics of a lead. They are listed in docs/reference/monitoring.md. */
@NullMarked
package io.qonnect.routes.metrics;

import org.jspecify.annotations.NullMarked;
