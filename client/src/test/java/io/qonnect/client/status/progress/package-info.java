@NullMarked
package io.qonnect.client.status.progress;

import org.jspecify.annotations.NullMarked;
