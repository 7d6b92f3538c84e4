/** The last result of each source of readings, and the clusters that the source reaches. */
@NullMarked
package io.qonnect.client.status.sources;

import org.jspecify.annotations.NullMarked;
