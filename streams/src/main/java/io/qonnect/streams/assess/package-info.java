/** The Assess stage: aggregates cluster registrations and agent reports into one profile per cluster. */
@NullMarked
package io.qonnect.streams.assess;

import org.jspecify.annotations.NullMarked;
