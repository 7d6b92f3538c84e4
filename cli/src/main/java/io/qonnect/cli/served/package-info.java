/** Which commands a gateway runs for a user who has logged in, and what it needs to know for them. */
@NullMarked
package io.qonnect.cli.served;

import org.jspecify.annotations.NullMarked;
