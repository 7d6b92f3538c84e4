package io.qonnect.kb.topic;

import io.qonnect.kb.name.AppKey;
import java.time.Duration;

/**
 * The keys of the topic {@code versions}: {@code <namespace>/<name>/<slot>}. An application has a fixed number of
 * slots, and a new version takes the slot of the oldest one. Compaction therefore bounds the topic even when a record
 * is lost.
 */
public final class VersionTopicKeys {
    /** How many versions of an application are kept, the one in force included. */
    public static final int COUNT = 10;

    /** How long the versions of a deleted application are kept. */
    public static final Duration KEPT_AFTER_DELETION = Duration.ofDays(14);

    private VersionTopicKeys() {}

    public static String key(AppKey application, int slot) {
        return application + "/" + slot;
    }

    /** Returns the {@code <namespace>/<name>} part of a key. */
    public static String applicationOf(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('/')));
    }
}
