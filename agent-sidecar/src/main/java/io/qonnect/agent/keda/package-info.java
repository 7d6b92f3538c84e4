/** What is particular to KEDA. */
@NullMarked
package io.qonnect.agent.keda;

import org.jspecify.annotations.NullMarked;
