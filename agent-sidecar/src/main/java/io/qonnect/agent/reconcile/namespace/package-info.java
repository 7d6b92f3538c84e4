/** Creates and deletes the namespaces of applications. */
@NullMarked
package io.qonnect.agent.reconcile.namespace;

import org.jspecify.annotations.NullMarked;
