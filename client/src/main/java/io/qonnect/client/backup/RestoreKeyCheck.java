package io.qonnect.client.backup;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.keys.KeyUsage;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.text.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the keys that a restore needs with those that Streams announces. Intake would refuse an application whose key
 * it lacks, and the restore would not learn of that.
 */
public final class RestoreKeyCheck {
    private static final int MAX_NAMED = 10;

    /** The keys of each application that has sealed values. */
    private final Map<AppKey, Set<String>> needed = new TreeMap<>();

    /** Creates the check for the applications of a backup that are to be published. */
    public RestoreKeyCheck(Backup backup, Collection<AppKey> published) {
        published.forEach(application -> needed.put(application, backup.keyIds(application)));
        needed.values().removeIf(Set::isEmpty);
    }

    /** Returns what the restore waits for while Streams starts; empty = it needs no key, or Streams has announced its keys. */
    public Optional<String> awaited(FederationView view) {
        return needed.isEmpty() || view.sealing().isPresent()
                ? Optional.empty()
                : Optional.of("waiting for Streams to read " + KeyUsage.names(union(needed.values()))
                        + ", which needs sealing to be on");
    }

    /** Fails like {@link #require}, unless Streams has not run on this Kafka yet and may still announce the keys. */
    public void requireIfKnown(FederationView view) {
        if (view.sealing().isPresent()
                || !view.profiles().isEmpty()
                || !view.wishes().isEmpty()) {
            require(view);
        }
    }

    /** Fails unless Streams has all keys. */
    public void require(FederationView view) {
        Map<AppKey, Set<String>> missing = missing(view);
        if (missing.isEmpty()) {
            return;
        }
        String more = Phrases.andMore(missing.size() - MAX_NAMED);
        throw RequestFailed.notAccepted(
                List.of(
                        "The backup needs " + KeyUsage.names(union(missing.values())) + " for the Secrets of "
                                + missing.keySet().stream()
                                        .limit(MAX_NAMED)
                                        .map(DisplayFormatter::app)
                                        .collect(Collectors.joining(", "))
                                + more + ". " + cause(view),
                        "No application was published. Bring the keys back with `" + SuggestedCommandFormatter.PROGRAM
                                + " keys import`, turn sealing on, and run this again when `keys list` shows them. --skip-missing-keys restores only the other applications."));
    }

    /** Returns the applications that cannot be restored, each with the reason. */
    public Map<AppKey, List<String>> refusals(FederationView view) {
        Map<AppKey, List<String>> refusals = new TreeMap<>();
        missing(view)
                .forEach((application, ids) -> refusals.put(
                        application, List.of("Its Secrets need " + KeyUsage.names(ids) + ".", cause(view))));
        return refusals;
    }

    private Map<AppKey, Set<String>> missing(FederationView view) {
        // with a problem, the announcement may name keys that Streams no longer has
        List<String> held = view.sealing()
                .filter(status -> status.problem() == null)
                .map(SealingStatus::keyIds)
                .orElse(List.of());
        Map<AppKey, Set<String>> missing = new TreeMap<>();
        needed.forEach((application, ids) -> missing.put(
                application,
                ids.stream().filter(id -> !held.contains(id)).collect(Collectors.toCollection(TreeSet::new))));
        missing.values().removeIf(Set::isEmpty);
        return missing;
    }

    private static String cause(FederationView view) {
        SealingStatus status = view.sealing().orElse(null);
        if (status == null) {
            return "This federation has announced no key.";
        }
        return status.problem() != null
                ? DisplayFormatter.plain(status.problem())
                : "This federation has only " + KeyUsage.names(status.keyIds()) + ".";
    }

    private static Set<String> union(Collection<Set<String>> sets) {
        return sets.stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }
}
