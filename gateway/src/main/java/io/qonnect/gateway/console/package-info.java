/** The files of the console, prepared for serving. The console itself is in the resources. */
@NullMarked
package io.qonnect.gateway.console;

import org.jspecify.annotations.NullMarked;
