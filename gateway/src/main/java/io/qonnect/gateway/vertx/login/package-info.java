/** The logins: how the sender of a request proves who they are, and the checks that protect browsers. */
@NullMarked
package io.qonnect.gateway.vertx.login;

import org.jspecify.annotations.NullMarked;
