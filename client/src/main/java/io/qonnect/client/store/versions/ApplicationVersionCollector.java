package io.qonnect.client.store.versions;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the most recent versions of each application from the topics {@code versions} and {@code applications}. The
 * current version is taken from {@code applications}, because {@code versions} may be incomplete: the Kafka Streams
 * process may be too old to write that topic, or may lack the right to do so. Not thread safe.
 */
public final class ApplicationVersionCollector {
    private final Predicate<String> wanted;

    /** The kept versions by application name, then by Kafka record key. */
    private final Map<String, Map<String, CompressedApplicationVersion>> wishes = new HashMap<>();

    /** Creates a collector for all applications. */
    public ApplicationVersionCollector() {
        this.wanted = application -> true;
    }

    /** Creates a collector for one application. Records of other applications are not parsed. */
    public ApplicationVersionCollector(AppKey only) {
        this.wanted = only.toString()::equals;
    }

    public static boolean reads(String topic) {
        return topic.equals(Topics.VERSIONS) || topic.equals(Topics.APPLICATIONS);
    }

    /** Adds a record. Records of other topics, and records that cannot be parsed, are skipped. */
    public void accept(TopicRecord entry) {
        String key = entry.key();
        if (key == null || !reads(entry.topic())) {
            return;
        }
        boolean inForce = entry.topic().equals(Topics.APPLICATIONS);
        String application = inForce ? key : VersionTopicKeys.applicationOf(key);
        if (!wanted.test(application)) {
            return;
        }
        byte[] value = entry.value();
        if (value == null) {
            wishes.getOrDefault(application, new HashMap<>()).remove(key);
            return;
        }
        Json.tryRead(value, Wish.class)
                .filter(wish -> wish.application().toString().equals(application))
                .ifPresent(wish -> take(key, wish, value, inForce));
    }

    private void take(String key, Wish wish, byte[] value, boolean inForce) {
        Map<String, CompressedApplicationVersion> known =
                wishes.computeIfAbsent(wish.application().toString(), text -> new HashMap<>());
        CompressedApplicationVersion before = known.get(key);
        if (inForce && before != null && before.version().generation() > wish.generation()) {
            return;
        }
        ApplicationVersionMetadata version = ApplicationVersionMetadata.of(wish);
        known.put(
                key,
                known.values().stream()
                        .filter(other -> other.version().equals(version))
                        .findAny()
                        .orElseGet(() -> new CompressedApplicationVersion(version, value)));
    }

    /** Returns the versions of an application, newest first; empty for an unknown one. */
    public List<ApplicationVersionMetadata> of(AppKey application) {
        return kept(application).map(CompressedApplicationVersion::version).toList();
    }

    /** Returns the content of a version; empty = it is not kept, or it is a deletion. */
    public Optional<ApplicationSpec> spec(AppKey application, long generation) {
        return wish(application, generation).flatMap(Wish::wanted);
    }

    Optional<Wish> wish(AppKey application, long generation) {
        return kept(application)
                .filter(wish -> wish.version().generation() == generation)
                .findFirst()
                .map(CompressedApplicationVersion::unpack);
    }

    private Stream<CompressedApplicationVersion> kept(AppKey application) {
        NavigableMap<Long, CompressedApplicationVersion> byGeneration = new TreeMap<>(Comparator.reverseOrder());
        // prefer the record with a time: an older release of the Kafka Streams process rewrites an application version
        // without its author and time
        wishes.getOrDefault(application.toString(), Map.of())
                .values()
                .forEach(wish -> byGeneration.merge(
                        wish.version().generation(),
                        wish,
                        (one, other) -> one.version().at() == null ? other : one));
        return byGeneration.values().stream().limit(VersionTopicKeys.COUNT);
    }

    /** Returns the kept versions of an application with their content, newest first. */
    public List<Wish> wishes(AppKey application) {
        return kept(application).map(CompressedApplicationVersion::unpack).toList();
    }

    /** Adds the versions that another collector has of the applications that this one collects and a reader may see. */
    public void copyFrom(ApplicationVersionCollector source, Predicate<AppKey> shown) {
        source.wishes.forEach((application, kept) -> {
            if (wanted.test(application) && shown.test(AppKey.parse(application))) {
                wishes.put(application, new HashMap<>(kept));
            }
        });
    }
}
