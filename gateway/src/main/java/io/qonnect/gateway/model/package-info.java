/** The state of a federation, folded from the records of its topics. No I/O and no clock. */
@NullMarked
package io.qonnect.gateway.model;

import org.jspecify.annotations.NullMarked;
