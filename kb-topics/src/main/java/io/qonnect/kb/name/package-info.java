/** Names and keys of applications and components, and the positions of decisions in their log. */
@NullMarked
package io.qonnect.kb.name;

import org.jspecify.annotations.NullMarked;
