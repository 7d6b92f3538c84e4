/** What the lead knows of Camel K: what an integration needs, and how its command is rendered. */
@NullMarked
package io.qonnect.planner.camel;

import org.jspecify.annotations.NullMarked;
