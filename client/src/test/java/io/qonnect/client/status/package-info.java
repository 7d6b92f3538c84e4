@NullMarked
package io.qonnect.client.status;

import org.jspecify.annotations.NullMarked;
