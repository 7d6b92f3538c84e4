/**
 * Strict parser for untrusted YAML 1.2 and JSON. It returns values with their source positions, or all problems at
 * once.
 */
@NullMarked
package io.qonnect.admission.document;

import org.jspecify.annotations.NullMarked;
