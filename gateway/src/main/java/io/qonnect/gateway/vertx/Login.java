package io.qonnect.gateway.vertx;

import io.qonnect.gateway.access.User;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;

/** A way to find out who sends a request. The methods are called on an event loop, and must not block. */
public interface Login {
    /** The kinds of login, as the console learns them. */
    enum Method {
        none,
        token,
        oidc,
        kubernetes
    }

    Method method();

    /** Adds the routes under {@code /auth/}, and the checks that come before all other routes. */
    void mount(Router router);

    /**
     * Identifies the sender of a request. The future fails if the service that knows the user does not answer.
     *
     * @param namespaces those for which the user's rights are needed
     * @return empty = the request has no valid credential
     */
    Future<Optional<User>> user(RoutingContext request, Set<String> namespaces);
}
