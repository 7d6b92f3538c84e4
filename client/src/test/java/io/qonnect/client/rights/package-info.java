@NullMarked
package io.qonnect.client.rights;

import org.jspecify.annotations.NullMarked;
