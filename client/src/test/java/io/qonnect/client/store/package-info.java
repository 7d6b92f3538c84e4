@NullMarked
package io.qonnect.client.store;

import org.jspecify.annotations.NullMarked;
