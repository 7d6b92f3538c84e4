/** What a component adds to the bill, to the power drawn and to the emissions of a cluster. */
@NullMarked
package io.qonnect.qos.charge;

import org.jspecify.annotations.NullMarked;
