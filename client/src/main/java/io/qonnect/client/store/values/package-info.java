/** Keeps the past values of clusters' metrics, such as prices. */
@NullMarked
package io.qonnect.client.store.values;

import org.jspecify.annotations.NullMarked;
