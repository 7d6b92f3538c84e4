@NullMarked
package io.qonnect.client.publish;

import org.jspecify.annotations.NullMarked;
