/** The simulated operators, who register and drain clusters, pause applications and restore backups. */
@NullMarked
package io.qonnect.testbed.simulation.operators;

import org.jspecify.annotations.NullMarked;
