/**
 * Preparation of objects for a newer version of the application, and replacement of those that cannot be changed in
 * place.
 */
@NullMarked
package io.qonnect.agent.reconcile.replace;

import org.jspecify.annotations.NullMarked;
