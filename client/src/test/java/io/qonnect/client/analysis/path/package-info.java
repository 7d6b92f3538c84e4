/** Tests of the curves of a path. */
@NullMarked
package io.qonnect.client.analysis.path;

import org.jspecify.annotations.NullMarked;
