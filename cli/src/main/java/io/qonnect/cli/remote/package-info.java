/** The way to a federation through its gateway: saved logins, and the HTTP client that runs commands there. A forwarded command loads
 * neither picocli nor Jackson's mapper, which would take longer than the gateway needs to answer. */
@NullMarked
package io.qonnect.cli.remote;

import org.jspecify.annotations.NullMarked;
