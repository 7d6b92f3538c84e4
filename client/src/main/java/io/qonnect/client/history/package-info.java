/** Sums up the records of {@code history} for {@code report}. */
@NullMarked
package io.qonnect.client.history;

import org.jspecify.annotations.NullMarked;
