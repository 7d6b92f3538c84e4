/** Access to etcd: endpoints, TLS, login, and the keys in use. */
@NullMarked
package io.qonnect.connections.etcd;

import org.jspecify.annotations.NullMarked;
