/** Derives the status of applications, clusters, leads and tenants from the store. */
@NullMarked
package io.qonnect.client.status;

import org.jspecify.annotations.NullMarked;
