package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.Optional;

/**
 * One Kubernetes object of a component.
 *
 * @param kind the object's kind
 * @param kindName the kind as written, with its API group unless the group is built into Kubernetes
 * @param name the object's name
 * @param at the object as written in the document
 * @param object the object, ready to apply
 */
public record Manifest(ManifestKind kind, String kindName, String name, LocatedValue at, ObjectNode object) {
    /** Returns kind and name, which together identify the object. */
    public String id() {
        return kindName + "/" + name;
    }

    /** Returns the desired replicas of a workload. The value is final once its component has been read. */
    public int replicas() {
        return object.path("spec").path("replicas").asInt(1);
    }

    public Optional<LocatedValue> podTemplate() {
        return kind.templatePath().flatMap(at::descendant);
    }
}
