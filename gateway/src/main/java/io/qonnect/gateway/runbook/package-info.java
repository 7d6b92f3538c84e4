/** The entries of docs/runbook.md as data, so that the console can show them without parsing markup. */
@NullMarked
package io.qonnect.gateway.runbook;

import org.jspecify.annotations.NullMarked;
