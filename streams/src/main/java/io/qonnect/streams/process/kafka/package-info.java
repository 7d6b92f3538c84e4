/** Starts the topologies of all stages in one process. */
@NullMarked
package io.qonnect.streams.process.kafka;

import org.jspecify.annotations.NullMarked;
