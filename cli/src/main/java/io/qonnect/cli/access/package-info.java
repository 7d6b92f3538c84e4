/** How commands read and change a federation: through Kafka, or inside a gateway. */
@NullMarked
package io.qonnect.cli.access;

import org.jspecify.annotations.NullMarked;
