@NullMarked
package io.qonnect.client.admin.keys;

import org.jspecify.annotations.NullMarked;
