@NullMarked
package io.qonnect.client.kafka;

import org.jspecify.annotations.NullMarked;
