/**
 * Checks a recorded history of a federation against the guarantees of the product. Shares no logic with the production
 * code.
 */
@NullMarked
package io.qonnect.testbed.history;

import org.jspecify.annotations.NullMarked;
