/** Says how far a change, a pause or a drain has come, for those who wait for it. */
@NullMarked
package io.qonnect.client.status.progress;

import org.jspecify.annotations.NullMarked;
