/** Sums up the records of the {@code history} topic for {@code report}. */
@NullMarked
package io.qonnect.client.store.usage;

import org.jspecify.annotations.NullMarked;
