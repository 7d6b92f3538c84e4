/** The contexts: records of federations that were started on this machine. */
@NullMarked
package io.qonnect.client.context;

import org.jspecify.annotations.NullMarked;
