@NullMarked
package io.qonnect.client.keys;

import org.jspecify.annotations.NullMarked;
