/** This package holds what the agent knows of Camel K: the status of integrations, their kits and Kamelets. */
@NullMarked
package io.qonnect.agent.camel;

import org.jspecify.annotations.NullMarked;
