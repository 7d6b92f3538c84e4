package io.qonnect.gateway.command;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.Right;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.api.ApiError;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user of one command. A login may know a user's rights only for the namespaces that have applications, so those in others are
 * looked up when the command names them. Only the command's thread may use this class.
 */
final class CommandUser {
    /** How long a command that waits or watches goes on without asking for the rights again. */
    static final Duration RIGHTS_KEPT = Duration.ofSeconds(30);

    private final User user;
    private final Function<String, Rights> rightsIn;
    private final InstantSource clock;
    private final Set<String> lookedUp = new TreeSet<>();
    private Rights rights;
    private Instant askedAt;

    CommandUser(User user, Function<String, Rights> rightsIn, InstantSource clock) {
        this.user = user;
        this.rightsIn = rightsIn;
        this.clock = clock;
        rights = user.rights();
        askedAt = clock.instant();
    }

    String name() {
        return user.name();
    }

    Rights rights() {
        return rights;
    }

    /** Adds the rights in a namespace that the login has not been asked about. */
    void lookUp(String namespace) {
        if (!rights.mayChange(namespace) && lookedUp.add(namespace)) {
            rights = with(rights, ask(namespace), namespace);
        }
    }

    /** Asks for all rights again if they are old, so that a long command loses what its user loses. */
    void renewIfOld() {
        if (clock.instant().isBefore(askedAt.plus(RIGHTS_KEPT))) {
            return;
        }
        askedAt = clock.instant();
        Rights renewed = ask("default");
        for (String namespace : lookedUp) {
            renewed = with(renewed, ask(namespace), namespace);
        }
        rights = renewed;
    }

    private Rights ask(String namespace) {
        try {
            return rightsIn.apply(namespace);
        } catch (ApiError refused) {
            throw RequestFailed.unknown("Your rights could not be confirmed. " + refused.getMessage());
        }
    }

    private static Rights with(Rights known, Rights found, String namespace) {
        return new Rights(
                found.mayView(namespace) ? with(known.view(), namespace) : known.view(),
                found.mayChange(namespace) ? with(known.change(), namespace) : known.change(),
                known.operate());
    }

    private static NamespaceSet with(NamespaceSet set, String namespace) {
        return new NamespaceSet(
                set.all(),
                Stream.concat(set.names().stream(), Stream.of(namespace)).collect(Collectors.toSet()));
    }

    void requireAnyRight() {
        require(
                rights.mayViewClusters(),
                "You are logged in, but have no rights. Ask an operator for some."
                        + (user.whyNoRights() == null ? "" : " " + user.whyNoRights()));
    }

    void require(Right right) {
        if (!right.namespace().isEmpty()) {
            lookUp(right.namespace());
        }
        require(
                rights.allows(right),
                "You may not " + right.action("the namespace " + right.namespace()) + " as "
                        + DisplayFormatter.plain(name()) + ". Ask an operator for the right.");
    }

    private static void require(boolean allowed, String otherwise) {
        if (!allowed) {
            throw RequestFailed.notAccepted(otherwise);
        }
    }
}
