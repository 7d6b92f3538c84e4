@NullMarked
package io.qonnect.client.status.risk;

import org.jspecify.annotations.NullMarked;
