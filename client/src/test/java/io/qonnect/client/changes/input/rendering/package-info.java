@NullMarked
package io.qonnect.client.changes.input.rendering;

import org.jspecify.annotations.NullMarked;
