package io.qonnect.kb.command;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ReportPosition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Tells a cluster's agent to run or stop one component, as a record of the topic {@code commands.<cluster>}. A command
 * is derived entirely from one placement decision and the wish that the decision refers to.
 *
 * @param component key of the component
 * @param stamp identifies the decision that last changed the component in this cluster
 * @param generation the wish that the command is rendered from
 * @param action run or stop
 * @param replicas the replicas of each workload in this cluster, or their sum if the workloads have different counts
 * @param lastReport the cluster's newest report that the leader had read when it decided; null = the component may run
 *     in two clusters at once. If set, the agent starts the component only if that report is newer than the last gap in
 *     its acknowledged heartbeats. During such a gap, the component may have been started elsewhere
 * @param objects the objects to apply, in order, with the addresses of called components filled in; empty for a stop
 * @param permanent true = the component was removed from the application; false = the component moved and may come back
 * @param adopt whether existing objects of the same names, created by others, are taken over
 * @param shared objects of other components that this one uses, such as a ConfigMap. They are not in {@code objects},
 *     because an agent of an earlier release would wait for ever for an object that belongs to another component
 * @param keep objects that the component no longer lists but that must not be removed yet, as {@code ObjectIds} names
 *     them. An object that is also in {@code objects} is applied only while it still belongs to the component
 * @param images images that other clusters have built for the component's objects. The agent uses the images that fit
 *     its cluster
 * @param paused whether an operator has paused the application, so that the agent does not revert changes by others
 * @param ignoreDifferences the fields that the agent sets when it creates an object, and then leaves to others
 * @param takeOver the objects that the component takes from other applications of its namespace, as {@code ObjectIds}
 *     names them, each with the name of that application
 * @param restartOn the ConfigMaps and Secrets whose change restarts the pods that mount them, so that a wave tries the change
 * @param skipped objects that this version marks as skipped, as {@code ObjectIds} names them. If the component has such
 *     an object from an earlier version, the agent leaves the object running and stops managing it
 * @param sealed the real command if the action is {@link Action#Sealed}; otherwise null
 * @param providers for each called component, the cluster of the copy whose address is filled in. The agent only reports
 *     them back. Empty in an application without {@code spread}
 * @param data what to do with the component's data; null = nothing
 * @param dataObjects the manifests that the task of a command to stop needs: claims, workloads and the store's Secret. They
 *     are not in {@code objects}, which the agent would record as running
 * @param lostClaims the claims that the lead knows to have been replaced. The agent only reports them back, as notes
 * @param namespaceLabels the labels that the namespace needs before pods start
 * @param hooks the stage whose hooks among {@code objects} run in order; null = all objects are applied together
 */
@Value.Builder
@RecordStyle
public record Command(
        ComponentKey component,
        Stamp stamp,
        long generation,
        Action action,
        int replicas,
        @JsonProperty("heard") @Nullable ReportPosition lastReport,
        List<JsonNode> objects,

        @JsonProperty("forGood") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean permanent,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean adopt,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JsonNode> shared,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keep,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BuiltImage> images,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<IgnoredFields> ignoreDifferences,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> takeOver,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> restartOn,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> skipped,
        @Nullable SealedCommand sealed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> providers,
        @Nullable DataTask data,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JsonNode> dataObjects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> lostClaims,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> namespaceLabels,
        @Nullable HookStage hooks)
        implements WithCommand {

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static CommandBuilder builder(ComponentKey component, Stamp stamp, long generation, Action action) {
        return new CommandBuilder()
                .component(component)
                .stamp(stamp)
                .generation(generation)
                .action(action)
                .replicas(0)
                .objects(List.of())
                .permanent(false)
                .adopt(false)
                .shared(List.of())
                .keep(List.of())
                .images(List.of())
                .paused(false)
                .ignoreDifferences(List.of())
                .takeOver(Map.of())
                .restartOn(List.of())
                .skipped(List.of())
                .providers(Map.of())
                .dataObjects(List.of())
                .lostClaims(List.of())
                .namespaceLabels(Map.of());
    }

    /**
     * Label with the value {@code true} on workloads that must never run in two clusters. A watchdog process in the
     * cluster stops these workloads when the agent's heartbeats cease, so that they can safely start elsewhere.
     */
    public static final String EXCLUSIVE = "qonnect.io/exclusive";

    /**
     * Annotation of a Job with the hash of its manifest, which shows whether the user has changed the Job. The hash is
     * taken before address placeholders are filled in, so it stays the same when a called component moves.
     */
    public static final String MANIFEST_HASH_ANNOTATION = "qonnect.io/wished";

    /** Annotation of an autoscaled workload with its initial replicas, when they differ from those of the command. */
    public static final String REPLICAS = "qonnect.io/replicas";

    /** The reason reported for a component that should take over existing objects, but found none in its cluster. */
    public static final String NOTHING_ADOPTED = "NothingAdopted";

    /** The action that a command asks for. */
    public enum Action {
        Run,
        Stop,
        /** Stop managing the objects, and leave them running. */
        Release,
        /** Do what {@link Command#sealed} says. An earlier agent ignores this action; for a Run without objects it would delete everything. */
        Sealed,

        /** An action of a newer version. The agent does nothing and reports that. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    public Command {
        namespaceLabels = namespaceLabels == null
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(namespaceLabels)));
        lostClaims = lostClaims == null ? List.of() : List.copyOf(lostClaims);
        objects = objects == null ? List.of() : List.copyOf(objects);
        dataObjects = dataObjects == null ? List.of() : List.copyOf(dataObjects);
        shared = shared == null ? List.of() : List.copyOf(shared);
        keep = keep == null ? List.of() : List.copyOf(keep);
        restartOn = restartOn == null ? List.of() : List.copyOf(restartOn);
        skipped = skipped == null ? List.of() : List.copyOf(skipped);
        images = images == null ? List.of() : List.copyOf(images);
        ignoreDifferences = ignoreDifferences == null ? List.of() : List.copyOf(ignoreDifferences);
        takeOver = takeOver == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(takeOver));
        providers = providers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(providers));
    }

    /** Returns a copy with new values for {@link #objects}, {@link #shared} and {@link #keep}, in that order. */
    public Command withObjects(List<JsonNode> own, List<JsonNode> ofOthers, List<String> kept) {
        return new CommandBuilder()
                .from(this)
                .objects(own)
                .shared(ofOthers)
                .keep(kept)
                .build();
    }
}
