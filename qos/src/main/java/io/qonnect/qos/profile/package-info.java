/** Builds the profile of a cluster from its registration, its nodes and the readings. */
@NullMarked
package io.qonnect.qos.profile;

import org.jspecify.annotations.NullMarked;
