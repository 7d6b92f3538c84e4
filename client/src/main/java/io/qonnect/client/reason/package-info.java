/** The reasons for waiting and the warnings, each with its summary, remedy and runbook entry. */
@NullMarked
package io.qonnect.client.reason;

import org.jspecify.annotations.NullMarked;
