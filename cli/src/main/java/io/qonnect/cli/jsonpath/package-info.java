/** kubectl's dialect of JSONPath, which has templates and differs from the JSONPath of RFC 9535. */
@NullMarked
package io.qonnect.cli.jsonpath;

import org.jspecify.annotations.NullMarked;
