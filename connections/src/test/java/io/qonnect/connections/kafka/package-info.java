@NullMarked
package io.qonnect.connections.kafka;

import org.jspecify.annotations.NullMarked;
