/** Tests of {@code io.qonnect.kb.application.manifest}. */
@NullMarked
package io.qonnect.kb.application.manifest;

import org.jspecify.annotations.NullMarked;
