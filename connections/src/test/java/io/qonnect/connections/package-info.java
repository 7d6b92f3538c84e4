@NullMarked
package io.qonnect.connections;

import org.jspecify.annotations.NullMarked;
