package io.qonnect.gateway.vertx;

import io.qonnect.gateway.access.User;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;

/** A method of authenticating requests. Its methods are called on an event loop, and must not block. */
public interface Login {
    /** The kinds of login, as they are reported to the console. */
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
     * Identifies the sender of a request. The future fails if the identity service does not answer.
     *
     * @param namespaces the namespaces for which the user's rights are needed
     * @return empty = the request has no valid credential
     */
    Future<Optional<User>> user(RoutingContext request, Set<String> namespaces);

    /** Says why {@link #user} has refused the credential of a request; empty = there was none, or no reason is known. */
    default Optional<String> refusal(RoutingContext request) {
        return Optional.empty();
    }

    /**
     * Returns a digest of the request's credential if {@link #user} would send it to another service. Such a request is
     * counted against the rate limit first.
     */
    default Optional<String> credentialToReview(RoutingContext request) {
        return Optional.empty();
    }
}
