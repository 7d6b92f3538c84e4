/** Runs the user's programs, such as Helm and kubectl. */
@NullMarked
package io.qonnect.client.process;

import org.jspecify.annotations.NullMarked;
