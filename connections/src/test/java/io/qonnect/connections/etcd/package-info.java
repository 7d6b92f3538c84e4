@NullMarked
package io.qonnect.connections.etcd;

import org.jspecify.annotations.NullMarked;
