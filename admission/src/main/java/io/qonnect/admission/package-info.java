/**
 *
 * Reads and checks what users write: applications, tenants, registrations of clusters, readings and series. Intake, the
 * command line, the API and the hub share these checks.
 */
@NullMarked
package io.qonnect.admission;

import org.jspecify.annotations.NullMarked;
