/** The rules by which an agent keeps, copies and deletes the data of a component. This package has no I/O of its own. */
@NullMarked
package io.qonnect.agent.data;

import org.jspecify.annotations.NullMarked;
