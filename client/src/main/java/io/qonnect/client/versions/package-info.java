/** Earlier versions of applications: their list, their differences, and the way back to one. */
@NullMarked
package io.qonnect.client.versions;

import org.jspecify.annotations.NullMarked;
