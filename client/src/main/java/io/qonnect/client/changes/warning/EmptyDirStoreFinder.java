package io.qonnect.client.changes.warning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the {@code emptyDir} volumes in which a program seems to keep its data. Many charts use such a volume until
 * persistence is switched on. The finder guesses from paths and names, so its results are remarks and never refusals.
 */
final class EmptyDirStoreFinder {
    /** Matches the paths at which well-known images keep their data. */
    private static final Pattern STORE_PATH = Pattern.compile("/config|/prometheus|/alertmanager|/loki"
            + "|/var/lib/(?!nginx|kubelet|docker|containers).+|/var/opt/.+|/bitnami(/.+)?|/var/jenkins_home"
            + "|/home/node/\\.n8n|.*/(data|datadir|db|database|storage|uploads|wp-content)(/.+)?");

    /** Matches the names that charts give to the volume of their persistent data. */
    private static final Pattern STORE_NAME = Pattern.compile("(.+-)?(data|datadir|storage|persistence)(-volume)?");

    /** Matches a word, in a volume's name or path, for content that a program can do without. */
    private static final Pattern TRANSIENT_WORD = Pattern.compile(
            "(.*[^a-z])?(tmp|temp|scratch|cache|caches|run|sock|socket|sockets|shm|log|logs|shared|plugins|certs)([^a-z].*)?");

    private EmptyDirStoreFinder() {}

    /** An {@code emptyDir} volume, and the path at which a container mounts it. */
    record Store(String volume, String path) {}

    /** Returns the stores of a workload. A Job has none, because its pods are not expected to last. */
    static List<Store> of(JsonNode manifest) {
        if (Set.of("Job", "CronJob").contains(manifest.path("kind").asText())) {
            return List.of();
        }
        List<Store> stores = new ArrayList<>();
        for (JsonNode pod : manifest.path("spec").findParents("containers")) {
            Set<String> volumes = pod.path("volumes")
                    .valueStream()
                    .filter(volume -> volume.has("emptyDir")
                            && !volume.at("/emptyDir/medium").asText().equals("Memory"))
                    .map(volume -> volume.path("name").asText())
                    .collect(Collectors.toSet());
            for (JsonNode mount : pod.path("containers").findParents("mountPath")) {
                Store store = new Store(
                        mount.path("name").asText(), mount.path("mountPath").asText());
                if (volumes.contains(store.volume())
                        && !mount.path("readOnly").asBoolean()
                        && looksLikeStore(store)
                        && !isFilledAtStart(store, pod)) {
                    volumes.remove(store.volume());
                    stores.add(store);
                }
            }
        }
        return stores;
    }

    private static boolean looksLikeStore(Store store) {
        String path = store.path().toLowerCase(Locale.ROOT).replaceFirst("/+$", "");
        return (STORE_PATH.matcher(path).matches()
                        || STORE_NAME.matcher(store.volume()).matches())
                && !TRANSIENT_WORD.matcher(path).matches()
                && !TRANSIENT_WORD.matcher(store.volume()).matches();
    }

    /**
     * Whether the volume only carries settings that an init container renders. Such a volume is usually called
     * {@code config}, whereas Home Assistant's store at {@code /config} is named after the program.
     */
    private static boolean isFilledAtStart(Store store, JsonNode pod) {
        return store.volume().contains("conf")
                && pod.path("initContainers").findParents("mountPath").stream()
                        .anyMatch(mount -> mount.path("name").asText().equals(store.volume()));
    }
}
