/** Computes what the objects of an application request: one pod, and the most that they can ask for at a time. */
@NullMarked
package io.qonnect.demand;

import org.jspecify.annotations.NullMarked;
