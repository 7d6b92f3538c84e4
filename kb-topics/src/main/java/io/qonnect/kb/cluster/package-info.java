/** Member clusters: what operators declare about them and what is measured about them. */
@NullMarked
package io.qonnect.kb.cluster;

import org.jspecify.annotations.NullMarked;
