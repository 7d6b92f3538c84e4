/** The state of a federation, built from its topics. Does no input or output. */
@NullMarked
package io.qonnect.client.view;

import org.jspecify.annotations.NullMarked;
