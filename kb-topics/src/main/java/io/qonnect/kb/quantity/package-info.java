/** Quantities and their parsers. Money, power, time, carbon and bandwidth are never accepted without a unit. */
@NullMarked
package io.qonnect.kb.quantity;

import org.jspecify.annotations.NullMarked;
