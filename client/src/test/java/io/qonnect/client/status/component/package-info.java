@NullMarked
package io.qonnect.client.status.component;

import org.jspecify.annotations.NullMarked;
