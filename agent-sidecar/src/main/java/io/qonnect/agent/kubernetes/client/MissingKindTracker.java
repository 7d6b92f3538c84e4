package io.qonnect.agent.kubernetes.client;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.report.MissingKindMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/** Tracks the kinds that commands need and that the API server does not serve. */
public final class MissingKindTracker {
    /** Maximum number of missing kinds to report, as every heartbeat contains them. */
    private static final int MAX_NAMED = 16;

    private final Set<MissingKind> missing = new ConcurrentSkipListSet<>();

    private record MissingKind(String apiVersion, String kind) implements Comparable<MissingKind> {
        String text() {
            return kind + " of " + apiVersion;
        }

        @Override
        public int compareTo(MissingKind other) {
            return text().compareTo(other.text());
        }
    }

    public interface Discovery {
        boolean serves(String apiVersion, String kind) throws ApiFailure;
    }

    /** Records that the API server does not serve a kind, and returns the failure for the caller to throw. */
    public ApiFailure failure(String apiVersion, String kind) {
        MissingKind one = new MissingKind(apiVersion, kind);
        if (missing.size() <= MAX_NAMED) {
            missing.add(one);
        }
        return new ApiFailure(422, ApiFailure.NOT_SERVED, MissingKindMessage.of(one.text()));
    }

    /** Returns the missing kinds as text, in the form that the failure message uses; null = too many to list. */
    public @Nullable List<String> texts() {
        List<String> texts = missing.stream().map(MissingKind::text).toList();
        return texts.size() > MAX_NAMED ? null : texts;
    }

    /** Removes the kinds that are served now. Returns whether there were any. */
    public boolean find(Discovery discovery) throws ApiFailure {
        boolean found = false;
        for (MissingKind one : List.copyOf(missing)) {
            found |= discovery.serves(one.apiVersion(), one.kind()) && missing.remove(one);
        }
        return found;
    }
}
