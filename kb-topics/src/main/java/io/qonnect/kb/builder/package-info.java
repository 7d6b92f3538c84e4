/** How builders and copy methods of records are generated. */
@NullMarked
package io.qonnect.kb.builder;

import org.jspecify.annotations.NullMarked;
