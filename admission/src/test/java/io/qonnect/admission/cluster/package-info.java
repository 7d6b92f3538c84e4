/** Tests of the registration's reader. */
@NullMarked
package io.qonnect.admission.cluster;

import org.jspecify.annotations.NullMarked;
