package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.Reconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberApi;
import io.qonnect.agent.reconcile.api.ObjectLabels;
import io.qonnect.kb.application.manifest.ResourcePolicy;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Handles the persistent volume claims of components, whether listed in the wish or created by StatefulSets. The
 * volumes hold the only copy of the data, so claims are deleted only once no wish names the component any more. The
 * reasons are explained in docs/decisions.md.
 */
public final class VolumeClaimManager {
    private static final String KIND = "PersistentVolumeClaim";
    private static final Pattern ORDINAL = Pattern.compile("-[0-9]+");

    private final MemberApi api;
    private final ObjectLabels objectLabels;

    public VolumeClaimManager(MemberApi api, ObjectLabels objectLabels) {
        this.api = api;
        this.objectLabels = objectLabels;
    }

    /** Returns the name prefixes of the claims that the StatefulSets of a command create. */
    public static Set<String> createdNames(Command command) {
        Set<String> made = new TreeSet<>();
        for (JsonNode object : command.objects()) {
            if (object.path("kind").asText().equals("StatefulSet")) {
                made.addAll(createdNames(object));
            }
        }
        return made;
    }

    private static Set<String> createdNames(JsonNode statefulSet) {
        String name = statefulSet.path("metadata").path("name").asText();
        Set<String> made = new TreeSet<>();
        statefulSet
                .path("spec")
                .path("volumeClaimTemplates")
                .forEach(claim -> made.add(claim.path("metadata").path("name").asText() + "-" + name));
        return made;
    }

    public static boolean isClaim(ObjectRef ref) {
        return ref.kind().equals(KIND) && ref.apiVersion().equals("v1");
    }

    /** Returns whether a claim may hold data. A claim that never got a volume holds none. */
    public static boolean holdsData(JsonNode live) {
        return live.path("kind").asText().equals(KIND)
                && !live.path("spec").path("volumeName").asText().isEmpty();
    }

    /** Returns the claims that a stopped component left behind. */
    public List<ObjectRef> remaining(ComponentKey component, ComponentEntry entry) throws ApiFailure {
        List<ObjectRef> left = new ArrayList<>();
        for (ObjectRef ref : entry.objects()) {
            if (isClaim(ref)) {
                Optional<JsonNode> live = api.find(ref);
                live.filter(l -> objectLabels.isOfAComponent(l, component.application()))
                        .ifPresent(l -> left.add(ref));
            }
        }
        createdBy(component, entry).forEach(live -> left.add(ObjectRef.of(live)));
        return left;
    }

    /**
     * Deletes the claims that the component's StatefulSets created.
     *
     * @param forGood whether to delete also claims that hold data, unless their resource policy keeps them
     * @return the claims that still existed
     */
    public List<ObjectRef> removeCreated(ComponentKey component, ComponentEntry entry, boolean forGood)
            throws ApiFailure {
        List<ObjectRef> left = new ArrayList<>();
        for (JsonNode live : createdBy(component, entry)) {
            if (forGood ? !ResourcePolicy.keeps(live) : !holdsData(live)) {
                ObjectRef ref = ObjectRef.of(live);
                left.add(ref);
                if (!Reconciler.isDeleted(live)) {
                    api.delete(ref, live);
                }
            }
        }
        return left;
    }

    /**
     * Returns the volume claims that the StatefulSets of a stopped component created. The claims are matched by name,
     * such as {@code data-db-0} for the template {@code data} of the StatefulSet {@code db}, because Kubernetes records
     * no other relation.
     *
     * <p>A claim that a component lists is excluded, because it belongs to that component. A claim whose StatefulSet
     * still exists is also excluded: the stopped component's StatefulSets are already deleted, so that StatefulSet has
     * another owner.
     */
    private List<JsonNode> createdBy(ComponentKey component, ComponentEntry entry) throws ApiFailure {
        List<JsonNode> made = new ArrayList<>();
        if (entry.claimed().isEmpty()) {
            return made;
        }
        String namespace = component.application().namespace();
        List<JsonNode> all = api.claims(namespace);
        for (String begin : entry.claimed()) {
            List<JsonNode> these = all.stream()
                    .filter(live -> !ObjectLabels.isOurs(live)
                            && isCreatedFrom(live.at("/metadata/name").asText(), begin))
                    .toList();
            if (!these.isEmpty() && !isUsed(namespace, begin)) {
                made.addAll(these);
            }
        }
        return made;
    }

    /**
     * Returns whether an object is a StatefulSet's volume claim whose name prefix is in both sets. For example, the
     * claim {@code data-db-0} matches if both sets contain {@code data-db}.
     */
    public static boolean isCreatedFrom(ObjectRef ref, Set<String> some, Set<String> others) {
        return isClaim(ref)
                && some.stream().anyMatch(begin -> others.contains(begin) && isCreatedFrom(ref.name(), begin));
    }

    private static boolean isCreatedFrom(String name, String begin) {
        return name.startsWith(begin)
                && ORDINAL.matcher(name.substring(begin.length())).matches();
    }

    /**
     * Returns whether an existing StatefulSet creates claims with this name prefix. The prefix joins the claim
     * template's name and the StatefulSet's name with a dash. Both names may contain dashes, so every dash is tried as
     * the separator.
     */
    private boolean isUsed(String namespace, String begin) throws ApiFailure {
        for (int dash = begin.indexOf('-'); dash >= 0; dash = begin.indexOf('-', dash + 1)) {
            ObjectRef set = new ObjectRef("apps/v1", "StatefulSet", namespace, begin.substring(dash + 1));
            Optional<JsonNode> live = api.find(set);
            if (live.isPresent() && createdNames(live.get()).contains(begin)) {
                return true;
            }
        }
        return false;
    }
}
