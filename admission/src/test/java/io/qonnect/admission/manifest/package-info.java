@NullMarked
package io.qonnect.admission.manifest;

import org.jspecify.annotations.NullMarked;
