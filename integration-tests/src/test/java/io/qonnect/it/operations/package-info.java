/** Tests of what operators do over the years: monitor, upgrade, back up and restore. */
@NullMarked
package io.qonnect.it.operations;

import org.jspecify.annotations.NullMarked;
