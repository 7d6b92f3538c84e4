/** Measures what a component at hundreds of sites costs the lead and Kafka. */
@NullMarked
package io.qonnect.testbed.bench.sites;

import org.jspecify.annotations.NullMarked;
