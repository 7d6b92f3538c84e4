/** Tests of the curves of a path. */
@NullMarked
package io.qonnect.client.path;

import org.jspecify.annotations.NullMarked;
