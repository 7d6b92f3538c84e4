/** Tenants: what an operator allows the applications of one namespace. */
@NullMarked
package io.qonnect.kb.tenant;

import org.jspecify.annotations.NullMarked;
