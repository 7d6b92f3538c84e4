/** The made-up worlds of {@code qonnect up --example}: their description, their weather, and their past week. */
@NullMarked
package io.qonnect.testbed.example;

import org.jspecify.annotations.NullMarked;
