/** Reads what operators declare about a member cluster, and returns a registration or all of its problems. */
@NullMarked
package io.qonnect.admission.cluster;

import org.jspecify.annotations.NullMarked;
