@NullMarked
package io.qonnect.client.status.explain;

import org.jspecify.annotations.NullMarked;
