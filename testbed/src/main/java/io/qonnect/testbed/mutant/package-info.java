/**
 * Mutation tests for the simulation. Each mutant is a patch that plants a bug in the production source. The patched
 * source is compiled in memory, and the simulation must detect the bug. The product itself has no switch for mutants.
 * See docs/development/verification.md.
 */
@NullMarked
package io.qonnect.testbed.mutant;

import org.jspecify.annotations.NullMarked;
