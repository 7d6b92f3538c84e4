package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.vertx.Login;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The login of a gateway that listens on loopback. Everybody on the machine has read access. Changes require a token,
 * and are impossible if no token is configured.
 */
final class LocalLogin implements Login {
    private static final User ANONYMOUS = new User("anonymous", Rights.VIEW_ALL, null, null);

    private final @Nullable String token;
    private final User owner;
    private final BrowserCookie cookie = BrowserCookie.session(false);

    private LocalLogin(@Nullable String token, User owner) {
        this.token = token;
        this.owner = owner;
    }

    static LocalLogin withoutToken() {
        return new LocalLogin(null, ANONYMOUS);
    }

    /**
     * Creates a login in which the token allows changes.
     *
     * @param owner the author of the changes that are made with the token
     */
    static LocalLogin withToken(String token, String owner) {
        return new LocalLogin(token, new User(owner, Rights.ALL, null, null));
    }

    @Override
    public Method method() {
        return token == null ? Method.none : Method.token;
    }

    @Override
    public void mount(Router router) {
        // Check the Host header to prevent DNS rebinding: another site can point its own name at 127.0.0.1, but its
        // requests still carry that name as their Host.
        router.route().handler(request -> {
            if (LoopbackHosts.hasLoopbackHost(request)) {
                request.next();
            } else {
                request.fail(new HttpException(
                        403,
                        "Without a login of users, the gateway answers only to the names"
                                + " localhost, 127.0.0.1 and [::1]. Use one of them in the address."));
            }
        });
        BrowserRoutes.mount(router, cookie);
        if (token != null) {
            BrowserRoutes.mountToken(router, cookie, shown -> Future.succeededFuture(isToken(shown)));
        }
    }

    @Override
    public Future<Optional<User>> user(RoutingContext request, Set<String> namespaces) {
        Optional<String> bearer = BearerToken.of(request);
        if (token != null && bearer.isPresent()) {
            return Future.succeededFuture(bearer.filter(this::isToken).map(shown -> owner));
        }
        // A cookie from an earlier run of the gateway is not an error: the browser still gets read access.
        return Future.succeededFuture(
                Optional.of(cookie.read(request).filter(this::isToken).isPresent() ? owner : ANONYMOUS));
    }

    private boolean isToken(String shown) {
        return token != null
                && MessageDigest.isEqual(
                        shown.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }
}
