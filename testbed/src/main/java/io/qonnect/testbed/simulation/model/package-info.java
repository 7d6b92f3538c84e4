/** The environment of a simulated federation: Kafka, etcd, sources of readings, and what the seed has drawn. */
@NullMarked
package io.qonnect.testbed.simulation.model;

import org.jspecify.annotations.NullMarked;
