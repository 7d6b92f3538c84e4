package io.qonnect.gateway.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The TokenReviews and SubjectAccessReviews that the gateway sends to an API server. The futures fail if the server
 * does not answer.
 */
public interface AccessReviewClient {
    /**
     * The API server's description of a user.
     *
     * @param extra what authenticators add for authorizers, such as the scopes of the token
     */
    record Subject(String name, String uid, List<String> groups, Map<String, List<String>> extra) {}

    /** The rights that Kubernetes Roles can grant in the API group {@value #GROUP}. RBAC checks them even if the API server does not serve that group. */
    enum Permission {
        VIEW("view", Permission.GATEWAY),
        CHANGE("change", Permission.GATEWAY),
        OPERATE("operate", Permission.GATEWAY),
        /** Gives {@link #VIEW} too. In a hub this rule also reads whole resources, with the values of their Secrets. */
        LIST_APPLICATIONS("list", "applications"),
        /** Gives {@link #CHANGE} too. */
        UPDATE_APPLICATIONS("update", "applications"),
        /** Gives {@link #OPERATE} too. */
        UPDATE_CLUSTERS("update", "clusters");

        public static final String GROUP = "qonnect.io";

        /** The resource of the gateway's own rights. No API server serves it, so a rule on it allows nothing else. */
        public static final String GATEWAY = "gatewayaccess";

        private final String verb;
        private final String resource;

        Permission(String verb, String resource) {
            this.verb = verb;
            this.resource = resource;
        }

        public String verb() {
            return verb;
        }

        public String resource() {
            return resource;
        }

        /** Returns the rule that gives the same right in Roles written for earlier releases; empty = this is such a rule. */
        Optional<Permission> alternative() {
            return Optional.ofNullable(
                    switch (this) {
                        case VIEW -> LIST_APPLICATIONS;
                        case CHANGE -> UPDATE_APPLICATIONS;
                        case OPERATE -> UPDATE_CLUSTERS;
                        default -> null;
                    });
        }
    }

    /** Makes a TokenReview. Empty = the token is not valid. */
    CompletableFuture<Optional<Subject>> subjectOf(String token);

    /**
     * Makes a SubjectAccessReview.
     *
     * @param namespace empty = in all namespaces
     */
    CompletableFuture<Boolean> allows(Subject subject, Permission permission, String namespace);
}
