/** The gateway as a process: its settings, and how its parts are put together. */
@NullMarked
package io.qonnect.gateway;

import org.jspecify.annotations.NullMarked;
