/** Folds readings into facts that are steady enough to move components by. */
@NullMarked
package io.qonnect.qos.reading;

import org.jspecify.annotations.NullMarked;
