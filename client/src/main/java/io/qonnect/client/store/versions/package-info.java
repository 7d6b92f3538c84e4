/** Lists earlier versions of applications, and compares them. */
@NullMarked
package io.qonnect.client.store.versions;

import org.jspecify.annotations.NullMarked;
