/** What the sources of readings last published, and which clusters that reaches. */
@NullMarked
package io.qonnect.client.source;

import org.jspecify.annotations.NullMarked;
