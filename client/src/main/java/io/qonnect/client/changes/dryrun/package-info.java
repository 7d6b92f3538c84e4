/**
 * Predicts where an application would be placed, by running the leader's placement code locally without publishing
 * anything.
 */
@NullMarked
package io.qonnect.client.changes.dryrun;

import org.jspecify.annotations.NullMarked;
