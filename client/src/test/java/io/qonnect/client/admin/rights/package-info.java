@NullMarked
package io.qonnect.client.admin.rights;

import org.jspecify.annotations.NullMarked;
