package io.qonnect.streams.intake;

import io.qonnect.kb.name.AppKey;
import io.qonnect.streams.core.StreamEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Remembers the latest records of {@code specs} that were refused because they exceeded their namespace's limits or
 * claimed another application's Kubernetes objects. After a crash, such a record may be read again when the quota or
 * the objects are free. It must still be refused, because its author has been told so.
 */
final class RecentRefusals {
    /** Prefix of the state keys of refusals, followed by the offset. The value is the application. */
    static final String KEY = "refused/";

    /**
     * Upper limit for the remembered refusals. The limit is higher than the number of refusals between two commits, so
     * every refusal that may be reprocessed is remembered.
     */
    static final int MAX_ENTRIES = 100;

    private final NavigableMap<Long, AppKey> applications = new TreeMap<>();

    void restore(String key, AppKey application) {
        applications.put(Long.valueOf(key.substring(KEY.length())), application);
    }

    boolean has(AppKey application, long offset) {
        return application.equals(applications.get(offset));
    }

    /** Adds a refusal, and drops the oldest ones beyond {@link #MAX_ENTRIES}. */
    List<StreamEffect> add(AppKey application, long offset) {
        applications.put(offset, application);
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.StoreValue(KEY + offset, application));
        while (applications.size() > MAX_ENTRIES) {
            effects.add(new StreamEffect.StoreValue(
                    KEY + applications.pollFirstEntry().getKey(), null));
        }
        return effects;
    }
}
