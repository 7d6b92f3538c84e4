/** Tests of what-if questions. */
@NullMarked
package io.qonnect.client.whatif;

import org.jspecify.annotations.NullMarked;
