/** Keys, and the sealed form of Secrets. All encryption is jose4j's JWE; docs/reference/credentials.md describes the formats. */
@NullMarked
package io.qonnect.kb.seal;

import org.jspecify.annotations.NullMarked;
