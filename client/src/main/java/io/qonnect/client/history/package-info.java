/** Sums up the records of the {@code history} topic for {@code report}. */
@NullMarked
package io.qonnect.client.history;

import org.jspecify.annotations.NullMarked;
