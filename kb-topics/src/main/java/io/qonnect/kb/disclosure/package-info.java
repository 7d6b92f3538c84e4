/** The record of which Secrets each cluster was sent. */
@NullMarked
package io.qonnect.kb.disclosure;

import org.jspecify.annotations.NullMarked;
