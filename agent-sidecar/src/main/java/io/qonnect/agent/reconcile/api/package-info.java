/**
 * The member cluster's API as the reconciler uses it, its errors, and the labels and annotations on managed objects.
 */
@NullMarked
package io.qonnect.agent.reconcile.api;

import org.jspecify.annotations.NullMarked;
