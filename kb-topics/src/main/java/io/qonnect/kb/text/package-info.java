/** The grammar that the messages of all processes share. */
@NullMarked
package io.qonnect.kb.text;

import org.jspecify.annotations.NullMarked;
