/** Reads the files in which {@code qonnect up} saves the addresses and process ids of a local installation. */
@NullMarked
package io.qonnect.client.context;

import org.jspecify.annotations.NullMarked;
