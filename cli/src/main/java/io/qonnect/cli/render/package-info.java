/** Terminal output: tables, colours, line wrapping and sparklines. */
@NullMarked
package io.qonnect.cli.render;

import org.jspecify.annotations.NullMarked;
