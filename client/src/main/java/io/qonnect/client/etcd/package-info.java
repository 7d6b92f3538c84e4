/**
 * Access to etcd through its HTTP API, for health checks and for {@code qonnect adopt-etcd}, which raises the leader
 * epochs after etcd was replaced.
 */
@NullMarked
package io.qonnect.client.etcd;

import org.jspecify.annotations.NullMarked;
