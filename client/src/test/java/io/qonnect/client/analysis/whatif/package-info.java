/** Tests of what-if questions. */
@NullMarked
package io.qonnect.client.analysis.whatif;

import org.jspecify.annotations.NullMarked;
