/** Access to etcd through its HTTP gateway: inspects members, and writes the base epoch for {@code adopt-etcd}. */
@NullMarked
package io.qonnect.client.etcd;

import org.jspecify.annotations.NullMarked;
