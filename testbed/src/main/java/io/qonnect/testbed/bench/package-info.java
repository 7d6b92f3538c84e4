/**
 * End-to-end measurements. Each report includes the machine's baseline latencies, machine load and software versions.
 */
@NullMarked
package io.qonnect.testbed.bench;

import org.jspecify.annotations.NullMarked;
