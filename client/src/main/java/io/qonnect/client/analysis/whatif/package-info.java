/** Answers what-if questions, and ranks clusters on request, by the rules of the leader. */
@NullMarked
package io.qonnect.client.analysis.whatif;

import org.jspecify.annotations.NullMarked;
