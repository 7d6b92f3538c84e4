@NullMarked
package io.qonnect.agent.operators;

import org.jspecify.annotations.NullMarked;
