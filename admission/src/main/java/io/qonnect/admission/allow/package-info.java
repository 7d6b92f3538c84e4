/**
 * Finds what an object needs beyond what every tenant may use. The scanners know the object and its namespace, and no
 * tenant; the package {@code tenant} compares their results with a tenant's lists.
 */
@NullMarked
package io.qonnect.admission.allow;

import org.jspecify.annotations.NullMarked;
