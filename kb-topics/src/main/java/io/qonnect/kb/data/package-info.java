/** The records by which the lead and the agents move the data of a component. */
@NullMarked
package io.qonnect.kb.data;

import org.jspecify.annotations.NullMarked;
