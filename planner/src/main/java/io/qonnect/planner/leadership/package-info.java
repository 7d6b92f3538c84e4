/** Decides when an elected replica may act as the leader, and when it must step down. */
@NullMarked
package io.qonnect.planner.leadership;

import org.jspecify.annotations.NullMarked;
