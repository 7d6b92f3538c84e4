@NullMarked
package io.qonnect.client.context;

import org.jspecify.annotations.NullMarked;
