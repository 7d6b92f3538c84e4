/** The simulated users, and the versions of applications that they publish. */
@NullMarked
package io.qonnect.testbed.simulation.users;

import org.jspecify.annotations.NullMarked;
