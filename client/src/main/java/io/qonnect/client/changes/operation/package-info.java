/** One class for each operation that changes a federation, with its required right, guards and warnings. */
@NullMarked
package io.qonnect.client.changes.operation;

import org.jspecify.annotations.NullMarked;
