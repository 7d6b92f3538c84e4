/** Holds what the topics say, as a view that records are added to. Derives no status. */
@NullMarked
package io.qonnect.client.store;

import org.jspecify.annotations.NullMarked;
