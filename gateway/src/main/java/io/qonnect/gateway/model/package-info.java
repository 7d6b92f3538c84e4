/** The state of a federation, built from the records of its topics. No I/O and no clock. */
@NullMarked
package io.qonnect.gateway.model;

import org.jspecify.annotations.NullMarked;
