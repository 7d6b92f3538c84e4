package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ExpiringClaim;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A volume claim that the agent keeps for a while instead of deleting it. All of this record is stored on the claim.
 *
 * @param component the component that had the claim
 * @param owner the object that owned the claim, as {@code ObjectIds} names it; empty = none
 */
public record RetainedClaim(ObjectRef ref, ComponentKey component, String owner, Instant expires) {
    /** Label of a retained claim, with the name of the installation. */
    static final String LABEL = "qonnect.io/expiring";

    private static final String EXPIRES = "qonnect.io/expires";
    private static final String COMPONENT = "qonnect.io/retained-for";
    private static final String OWNER = "qonnect.io/retained-owner";

    /** Reads the marks of a claim; empty = it is not retained, or somebody has made its marks unreadable. */
    static Optional<RetainedClaim> of(JsonNode claim) {
        JsonNode annotations = claim.at("/metadata/annotations");
        if (!claim.at("/metadata/labels").has(LABEL)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new RetainedClaim(
                    VolumeClaimManager.ref(
                            claim.at("/metadata/namespace").asText(),
                            claim.at("/metadata/name").asText()),
                    ComponentKey.parse(annotations.path(COMPONENT).asText()),
                    annotations.path(OWNER).asText(),
                    Instant.parse(annotations.path(EXPIRES).asText())));
        } catch (IllegalArgumentException | DateTimeParseException unreadable) {
            return Optional.empty();
        }
    }

    /** Adds the marks to a merge patch of the claim's metadata. */
    void mark(ObjectNode metadata, String systemId) {
        metadata.withObjectProperty("labels").put(LABEL, systemId);
        metadata.withObjectProperty("annotations")
                .put(EXPIRES, expires.toString())
                .put(COMPONENT, component.toString())
                .put(OWNER, owner.isEmpty() ? null : owner);
    }

    /** Returns the merge patch of a claim's metadata that removes the marks. */
    static ObjectNode unmarking() {
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("labels").putNull(LABEL);
        metadata.putObject("annotations").putNull(EXPIRES).putNull(COMPONENT).putNull(OWNER);
        return metadata;
    }

    /** Whether a command lists the claim, mounts it, creates it from a template, or lists the object that owned it. */
    public boolean isWantedBy(Command command) {
        return command.component().application().namespace().equals(ref.namespace())
                && (VolumeClaimManager.isCreatedFrom(ref.name(), VolumeClaimManager.createdNames(command))
                        || command.objects().stream()
                                .anyMatch(object -> ObjectRef.of(object).equals(ref)
                                        || ObjectIds.of(object).equals(owner)
                                        || ClaimMountFinder.of(object).contains(ref.name())));
    }

    public ExpiringClaim toReport() {
        return new ExpiringClaim(component.application(), ref.name(), expires);
    }
}
