/** Tests of the strict reader. */
@NullMarked
package io.qonnect.admission.document;

import org.jspecify.annotations.NullMarked;
