/** Changes applications: the one way by which the command line, the API and the hub check, preview and send a change. */
@NullMarked
package io.qonnect.client.changes;

import org.jspecify.annotations.NullMarked;
