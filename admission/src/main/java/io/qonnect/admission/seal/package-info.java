/** Checks, opens and seals the values of Secrets in documents and stored versions. */
@NullMarked
package io.qonnect.admission.seal;

import org.jspecify.annotations.NullMarked;
