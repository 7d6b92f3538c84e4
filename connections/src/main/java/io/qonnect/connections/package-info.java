/** Access to Kafka and etcd: addresses, credentials, and messages for rejected clients. */
@NullMarked
package io.qonnect.connections;

import org.jspecify.annotations.NullMarked;
