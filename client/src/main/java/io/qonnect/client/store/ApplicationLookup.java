package io.qonnect.client.store;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the application that a user has named, and explains why there is none. */
public final class ApplicationLookup {
    private static final int MAX_NAMED = 5;

    private ApplicationLookup() {}

    /** Whether an application exists or was deleted. */
    public static boolean isKnown(FederationView view, AppKey key) {
        return view.wishes().containsKey(key)
                || view.decisionState().decision(key).isPresent();
    }

    /** Returns the applications of the same name in other namespaces, without deleted ones. */
    public static List<AppKey> namesakes(FederationView view, AppKey key) {
        return Stream.concat(
                        view.wishes().values().stream()
                                .filter(wish -> !wish.deleted())
                                .map(Wish::application),
                        view.decisionState().decisions().entrySet().stream()
                                .filter(decided -> !decided.getValue().deleted())
                                .map(Map.Entry::getKey))
                .filter(other -> other.name().equals(key.name()) && !other.equals(key))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the sentence that names the applications of the same name in other namespaces; empty = there are none. */
    public static Optional<String> elsewhere(FederationView view, AppKey key) {
        List<AppKey> others = namesakes(view, key);
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("Name it with its namespace: "
                        + others.stream().limit(MAX_NAMED).map(AppKey::toString).collect(Collectors.joining(" or "))
                        + (others.size() > MAX_NAMED ? ", or one of " + (others.size() - MAX_NAMED) + " more." : "."));
    }

    /** Returns the failure for an application that does not exist. */
    public static RequestFailed notFound(FederationView view, AppKey key) {
        String name = DisplayFormatter.app(key);
        return RequestFailed.notFound(elsewhere(view, key)
                .map(hint -> "There is no application \"" + name + "\". " + hint)
                .orElseGet(() -> view.visibility().shows(key) ? noApplication(name) : hidden(key)));
    }

    /** Returns the message for an application in a namespace that the user may not view. It is the same whether the application exists or not. */
    public static String hidden(AppKey key) {
        return "There is no application \"" + DisplayFormatter.app(key)
                + "\" that you may view. Check the name, or ask an operator for the right.";
    }

    /** The message for an application that does not exist. */
    public static String noApplication(String name) {
        return "There is no application \"" + name + "\". To list them: " + SuggestedCommandFormatter.programName()
                + " get apps";
    }
}
