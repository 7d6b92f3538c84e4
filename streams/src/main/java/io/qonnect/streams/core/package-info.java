/** Types shared by the stages Intake, Assess and Score: incoming records and outgoing effects. */
@NullMarked
package io.qonnect.streams.core;

import org.jspecify.annotations.NullMarked;
