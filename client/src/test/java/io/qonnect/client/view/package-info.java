@NullMarked
package io.qonnect.client.view;

import org.jspecify.annotations.NullMarked;
