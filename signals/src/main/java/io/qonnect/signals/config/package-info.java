/** The file of sources, checked against the definitions of their Kamelets. */
@NullMarked
package io.qonnect.signals.config;

import org.jspecify.annotations.NullMarked;
