package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the addresses at which users reach a component. */
public final class EntryAddressFinder {
    static final Set<String> KINDS = Set.of("Service", "Ingress", "Gateway");

    private EntryAddressFinder() {}

    /**
     * Returns the addresses of a component's entries, keyed by object, such as {@code Service/web}. An entry that has
     * not been observed yet has an empty list.
     *
     * @param command the newest command; null = none was read yet
     */
    public static Map<String, List<String>> of(
            List<ObjectRef> objects, @Nullable Command command, ObservedCluster observed) {
        Map<String, List<String>> entries = new TreeMap<>();
        for (ObjectRef ref : objects) {
            if (KINDS.contains(ref.kind())) {
                ObjectView seen = observed.object(ref);
                List<String> addresses = seen == null ? awaited(ref, command) : seen.addresses();
                if (addresses != null) {
                    entries.put(ref.kind() + "/" + ref.name(), addresses);
                }
            }
        }
        return entries;
    }

    private static @Nullable List<String> awaited(ObjectRef ref, @Nullable Command command) {
        boolean entry = command != null
                && command.objects().stream()
                        .anyMatch(object -> ObjectRef.of(object).equals(ref)
                                && IngressAddressReader.of(object, ref.kind()) != null);
        return entry ? List.of() : null;
    }
}
