/** Installs and upgrades the charts. The clusters hold all state, so every step can be repeated. */
@NullMarked
package io.qonnect.client.install;

import org.jspecify.annotations.NullMarked;
