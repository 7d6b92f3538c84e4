/** Readings: values of clusters and components that any producer publishes. */
@NullMarked
package io.qonnect.kb.reading;

import org.jspecify.annotations.NullMarked;
