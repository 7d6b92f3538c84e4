package io.qonnect.streams.assess;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.record.Json;
import io.qonnect.streams.core.StreamEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the events that record who changed the registration of a cluster, and what changed. */
final class RegistrationEventFactory {
    private static final int MAX_NAMES = 10;

    private RegistrationEventFactory() {}

    /**
     * Returns the event for a change of a registration. The list is empty if nothing has changed or the record names no
     * author.
     *
     * @param before previous registration; null = the cluster was not a member
     * @param after new registration; null = the cluster is removed
     */
    static List<StreamEffect> of(
            String cluster,
            @Nullable ClusterRegistration before,
            @Nullable ClusterRegistration after,
            @Nullable String author) {
        if (author == null || Objects.equals(before, after)) {
            return List.of();
        }
        String message = cluster + " is " + describeChange(before, after, AuthorNameSanitizer.by(author)) + ".";
        return List.of(new StreamEffect.EmitEvent(
                Severity.Normal, EventReasons.REGISTRATION_CHANGED, null, cluster, message, author, null));
    }

    private static String describeChange(
            @Nullable ClusterRegistration before, @Nullable ClusterRegistration after, String by) {
        if (before == null || after == null) {
            return (before == null ? "registered" : "removed") + by;
        }
        List<String> declared = differences(before.asReinstated(), after.asReinstated());
        String verb = before.revoked() && !after.revoked()
                ? "reinstated"
                : access(before).equals(access(after)) ? "changed" : access(after);
        return verb + by + (declared.isEmpty() ? "" : ": " + String.join(", ", declared));
    }

    private static String access(ClusterRegistration registration) {
        if (registration.forgotten()) {
            return "declared gone for good";
        }
        if (registration.revoked()) {
            return "revoked";
        }
        if (registration.draining()) {
            return registration.forced() ? "set to drain without waiting for Jobs" : "set to drain";
        }
        return registration.cordoned() ? "cordoned" : "uncordoned";
    }

    /**
     * Returns the names of the fields that differ. For a map field, such as the declared metric values, returns the
     * names of the differing entries.
     */
    private static List<String> differences(ClusterRegistration before, ClusterRegistration after) {
        JsonNode old = Json.mapper().valueToTree(before);
        JsonNode now = Json.mapper().valueToTree(after);
        List<String> names = new ArrayList<>();
        for (String field : differing(old, now)) {
            Set<String> entries = differing(old.path(field), now.path(field));
            entries.forEach(entry -> names.add(SafeText.plain(field + "." + entry)));
            if (entries.isEmpty()) {
                names.add(SafeText.plain(field));
            }
        }
        return names.size() <= MAX_NAMES
                ? names
                : Stream.concat(
                                names.stream().limit(MAX_NAMES),
                                Stream.of("and " + (names.size() - MAX_NAMES) + " more"))
                        .toList();
    }

    private static Set<String> differing(JsonNode old, JsonNode now) {
        Set<String> names = new TreeSet<>();
        old.fieldNames().forEachRemaining(names::add);
        now.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> old.path(name).equals(now.path(name)));
        return names;
    }
}
