@NullMarked
package io.qonnect.client.changes.input;

import org.jspecify.annotations.NullMarked;
