/** Intake: reads the topic {@code specs} and accepts or refuses each application version. */
@NullMarked
package io.qonnect.streams.intake;

import org.jspecify.annotations.NullMarked;
