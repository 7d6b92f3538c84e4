/** The main loop of a replica, which connects the decision logic with the adapters. */
@NullMarked
package io.qonnect.routes.process;

import org.jspecify.annotations.NullMarked;
