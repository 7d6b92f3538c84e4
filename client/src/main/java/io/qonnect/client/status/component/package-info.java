/** Derives the state and health of one component, with its slots, data and roll-out. */
@NullMarked
package io.qonnect.client.status.component;

import org.jspecify.annotations.NullMarked;
