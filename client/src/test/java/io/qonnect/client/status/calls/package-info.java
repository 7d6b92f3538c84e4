@NullMarked
package io.qonnect.client.status.calls;

import org.jspecify.annotations.NullMarked;
