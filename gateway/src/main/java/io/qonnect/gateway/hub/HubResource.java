package io.qonnect.gateway.hub;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.MoveAnnotations;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.PublishApplication;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An Application custom resource as read from the Kubernetes API server, not yet validated.
 *
 * @param deletedAt when the resource's deletion was requested; null = not requested
 * @param annotations the annotations in the domain {@code qonnect.io}, and those that move components
 * @param labels the labels that its application gets
 * @param annotated whether the resource has {@code metadata.annotations}, of any domain
 * @param restored whether a backup tool says that it has created the resource
 * @param specManager the field manager that has last written the spec; null = not known
 * @param deletionPolicy null = not set
 * @param spec the spec as JSON text, left unparsed because it may be nested too deeply to parse into a tree
 */
public record HubResource(
        String namespace,
        String name,
        String uid,
        String resourceVersion,
        long generation,
        @Nullable Instant deletedAt,
        List<String> finalizers,
        Map<String, String> annotations,
        Map<String, String> labels,
        boolean annotated,
        boolean restored,
        @Nullable String specManager,
        @Nullable String deletionPolicy,
        String spec,
        ResourceStatus status) {
    public static final String FINALIZER = "qonnect.io/application";
    public static final String TAKE_OVER = "qonnect.io/take-over";

    /**
     * The value of {@link #TAKE_OVER} that has been used. Unlike the status, it survives a restore by a backup tool.
     */
    static final String TAKEN_OVER = "qonnect.io/took-over";

    /** Has the resource's uid once a deletion has asked for Kubernetes' orphan policy. */
    static final String ORPHANED = "qonnect.io/orphaned";

    /** The finalizer by which Kubernetes marks the orphan policy, until its garbage collector removes the mark. */
    private static final String ORPHAN_FINALIZER = "orphan";

    public HubResource {
        finalizers = List.copyOf(finalizers);
        annotations = Map.copyOf(annotations);
        labels = Map.copyOf(labels);
    }

    /** Returns {@code namespace/name}. */
    public String id() {
        return namespace + "/" + name;
    }

    /** Returns the key of the resource's application; empty = the resource's name is not a valid application name. */
    Optional<AppKey> key() {
        return DnsLabel.is(namespace) && DnsLabel.is(name)
                ? Optional.of(new AppKey(namespace, name))
                : Optional.empty();
    }

    /** Returns the value of the annotation {@link #TAKE_OVER}; null = not set. */
    @Nullable
    String takeOver() {
        return annotations.get(TAKE_OVER);
    }

    /** Whether the annotation {@link #TAKE_OVER} has a value that has not been used yet. */
    boolean asksToTakeOver() {
        String value = takeOver();
        ResourceStatus.Publication sent = status.published();
        return value != null
                && (sent != null
                        ? !value.equals(sent.takeOver())
                        : !restored && !value.equals(annotations.get(TAKEN_OVER)));
    }

    /** Whether the resource asks to take over with a spec that has been published before. */
    boolean onlyTakesOver() {
        ResourceStatus.Publication sent = status.published();
        return sent != null && sent.generation() == generation && asksToTakeOver();
    }

    /** Whether a backup tool has created the resource, and its spec has not changed since. */
    boolean isAsRestored() {
        return restored && generation == 1;
    }

    boolean hasOrphanFinalizer() {
        return deletedAt != null && finalizers.contains(ORPHAN_FINALIZER);
    }

    boolean isNotedAsOrphaned() {
        return uid.equals(annotations.get(ORPHANED));
    }

    boolean hasFinalizer() {
        return finalizers.contains(FINALIZER);
    }

    /**
     * Whether the application is kept when the resource is deleted. A misspelt deletion policy counts as Orphan, so
     * that a typo cannot delete an application.
     */
    boolean orphans() {
        return (deletionPolicy != null && !deletionPolicy.equals("Delete"))
                || hasOrphanFinalizer()
                || isNotedAsOrphaned();
    }

    /** Returns the clusters to which annotations move components, by component. */
    Map<String, String> moves() {
        Map<String, String> moves = new TreeMap<>();
        annotations.forEach((key, cluster) -> {
            if (key.startsWith(MoveAnnotations.PREFIX)) {
                moves.put(key.substring(MoveAnnotations.PREFIX.length()), cluster);
            }
        });
        return moves;
    }

    /** Returns the document that is published for the resource. */
    byte[] document() {
        ObjectNode document = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ApplicationReader.API_VERSION)
                .put("kind", ApplicationReader.KIND);
        document.putObject("metadata").put("name", name).put("namespace", namespace);
        new TreeMap<>(labels)
                .forEach((key, value) -> document.withObject("/metadata/labels").put(key, value));
        moves().forEach((component, cluster) ->
                document.withObject("/metadata/annotations").put(MoveAnnotations.PREFIX + component, cluster));
        return Json.bytes(document.putRawValue("spec", new RawValue(spec)));
    }

    /**
     * Parses the resource's application. Parsing needs many times a document's size in memory, so only one document is
     * parsed at a time.
     */
    ReadResult<Application> read() {
        synchronized (HubResource.class) {
            ReadResult<Application> read = ApplicationReader.read(document());
            return read.isOk()
                    ? read
                    : ReadResult.refused(read.problems().stream()
                            .map(Problem::withoutPosition)
                            .toList());
        }
    }

    /** Returns the operation that publishes the resource, whose application has been read. */
    PublishApplication publication(Application application) {
        return new PublishApplication(application, document());
    }

    /** Returns the operation that publishes the resource again with the deadlines of the version in force, so that its Jobs begin no new run. */
    PublishApplication repetition(Application application, ApplicationSpec inForce) {
        if (inForce.runs().isEmpty()) {
            return publication(application);
        }
        synchronized (HubResource.class) {
            JsonNode document = Json.tryRead(document(), JsonNode.class).orElseThrow();
            for (JsonNode component : document.at("/spec/components")) {
                if (component.path("run") instanceof ObjectNode run) {
                    inForce.component(component.path("name").asText())
                            .map(ComponentSpec::run)
                            .map(RunSpec::countedFrom)
                            .ifPresent(time -> run.put("countedFrom", time.toString()));
                }
            }
            byte[] dated = Json.bytes(document);
            ReadResult<Application> read = ApplicationReader.read(dated);
            return read.isOk() ? new PublishApplication(read.orElseThrow(), dated) : publication(application);
        }
    }

    /** Returns the change of a publication, sealed if the federation seals. Sealing parses the document, as {@link #read} does. */
    static ReadResult<ApplicationChange> seal(PublishApplication publication, ChangeContext context) {
        synchronized (HubResource.class) {
            return publication.seal(context);
        }
    }
}
