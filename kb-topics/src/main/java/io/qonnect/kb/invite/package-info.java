/** Invitations, by which an agent trades a token for its Kafka settings. */
@NullMarked
package io.qonnect.kb.invite;

import org.jspecify.annotations.NullMarked;
