@NullMarked
package io.qonnect.client.changes.warning;

import org.jspecify.annotations.NullMarked;
