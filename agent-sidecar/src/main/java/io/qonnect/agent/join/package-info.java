/** How an invited agent gets its settings from the gateway. */
@NullMarked
package io.qonnect.agent.join;

import org.jspecify.annotations.NullMarked;
