/** The health of components and applications, which says whether users are served, and their activity. */
@NullMarked
package io.qonnect.client.health;

import org.jspecify.annotations.NullMarked;
