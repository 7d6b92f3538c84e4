/**
 * Reads an application's document, and checks it alone and against its federation. Intake, the command line, the API
 * and the hub share these checks.
 */
@NullMarked
package io.qonnect.admission;

import org.jspecify.annotations.NullMarked;
