package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.access.User;
import io.qonnect.gateway.kubernetes.KubernetesUserResolver;
import io.qonnect.gateway.vertx.Login;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;

/**
 * The login with Kubernetes tokens. The browser's cookie holds the token itself, so the replicas need no shared key.
 */
final class KubernetesLogin implements Login {
    private final Vertx vertx;
    private final KubernetesUserResolver users;
    private final BrowserCookie cookie;

    KubernetesLogin(Vertx vertx, KubernetesUserResolver users, boolean https) {
        this.vertx = vertx;
        this.users = users;
        cookie = BrowserCookie.session(https);
    }

    @Override
    public Method method() {
        return Method.kubernetes;
    }

    @Override
    public void mount(Router router) {
        BrowserRoutes.mount(router, cookie);
        BrowserRoutes.mountToken(router, cookie, token -> user(token, Set.of()).map(Optional::isPresent));
    }

    @Override
    public Future<Optional<User>> user(RoutingContext request, Set<String> namespaces) {
        return token(request).map(token -> user(token, namespaces)).orElse(Future.succeededFuture(Optional.empty()));
    }

    @Override
    public Optional<String> credentialToReview(RoutingContext request) {
        return token(request).map(Digests::text);
    }

    private Optional<String> token(RoutingContext request) {
        return BearerToken.of(request).or(() -> cookie.read(request)).filter(BearerToken::isWellFormed);
    }

    private Future<Optional<User>> user(String token, Set<String> namespaces) {
        return Future.fromCompletionStage(users.of(token, namespaces), vertx.getOrCreateContext());
    }
}
