package io.qonnect.agent.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.command.Command;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which claims belong to a component, which of them one pod mounts, and how a missing one is created. */
public final class ClaimLayout {
    private static final Pattern ORDINAL = Pattern.compile("(.*)-(0|[1-9][0-9]{0,8})");

    private final List<JsonNode> objects;

    /**
     * The claims that one pod mounts. They may be on one node only, so one Job handles them together.
     *
     * @param workload the workload of that pod; null = no pod mounts the claims
     */
    public record Group(List<String> claims, @Nullable JsonNode workload) {}

    /** A claim's manifest, and the first pod that mounts the claim. */
    private record Origin(JsonNode manifest, @Nullable JsonNode workload, String pod) {}

    public ClaimLayout(Command command) {
        this.objects = Stream.of(command.objects(), command.shared(), command.dataObjects())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns all manifests that the command has. */
    public List<JsonNode> objects() {
        return objects;
    }

    public List<JsonNode> workloads() {
        return objects.stream().filter(DataObjects::isWorkload).toList();
    }

    /** Whether a claim is listed, or belongs to any ordinal of a StatefulSet, including those that are scaled down. */
    public boolean owns(String claim) {
        return origin(claim).isPresent();
    }

    /** Divides claims of the component into groups. */
    public List<Group> groups(Collection<String> claims) {
        return claims.stream()
                .sorted()
                .collect(Collectors.groupingBy(
                        claim -> origin(claim).map(Origin::pod).orElse(claim), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::group)
                .toList();
    }

    /** Returns the group of claims that are known to be mounted together. */
    public Group group(List<String> claims) {
        return new Group(claims, origin(claims.get(0)).map(Origin::workload).orElse(null));
    }

    /** Returns the manifest of one of the component's claims. That of a StatefulSet is what its controller would create. */
    public ObjectNode manifest(String claim) {
        return origin(claim).orElseThrow().manifest().deepCopy();
    }

    /** Whether the component lists a claim, in contrast to the claims that its StatefulSets create. */
    public boolean lists(String claim) {
        return listed(claim).isPresent();
    }

    private Optional<JsonNode> listed(String claim) {
        return objects.stream()
                .filter(object -> DataObjects.isClaim(object) && nameOf(object).equals(claim))
                .findFirst();
    }

    private Optional<Origin> origin(String claim) {
        return listed(claim).map(this::originOfListed).or(() -> originInStatefulSet(claim));
    }

    private Origin originOfListed(JsonNode claim) {
        JsonNode workload = workloads().stream()
                .filter(any -> ClaimMountFinder.of(any).contains(nameOf(claim)))
                .findFirst()
                .orElse(null);
        return new Origin(claim, workload, workload == null ? ObjectIds.of(claim) : ObjectIds.of(workload) + "/0");
    }

    private Optional<Origin> originInStatefulSet(String claim) {
        Matcher name = ORDINAL.matcher(claim);
        if (!name.matches()) {
            return Optional.empty();
        }
        return workloads().stream()
                .flatMap(set -> set.at("/spec/volumeClaimTemplates")
                        .valueStream()
                        .filter(template -> name.group(1).equals(nameOf(template) + "-" + nameOf(set)))
                        .map(template -> new Origin(
                                fromTemplate(template, set, claim), set, ObjectIds.of(set) + "/" + name.group(2))))
                .findFirst();
    }

    private static JsonNode fromTemplate(JsonNode template, JsonNode set, String claim) {
        ObjectNode manifest =
                template.<ObjectNode>deepCopy().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        manifest.remove("status");
        ObjectNode metadata =
                manifest.withObject("/metadata").retain("labels", "annotations").put("name", claim);
        set.at("/spec/selector/matchLabels")
                .properties()
                .forEach(label -> metadata.withObject("/labels").set(label.getKey(), label.getValue()));
        return manifest;
    }

    private static String nameOf(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
