/** Tests of the application's reader. */
@NullMarked
package io.qonnect.admission.application;

import org.jspecify.annotations.NullMarked;
