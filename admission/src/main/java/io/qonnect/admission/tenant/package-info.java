/** Reads tenants, and checks an application against its tenant's limits. */
@NullMarked
package io.qonnect.admission.tenant;

import org.jspecify.annotations.NullMarked;
