/** The lead replicas and Streams tasks, which run their production classes on the simulated Kafka and etcd. */
@NullMarked
package io.qonnect.testbed.simulation.central;

import org.jspecify.annotations.NullMarked;
