package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ClusterOverride;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.manifest.LocalName;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that a patch sets only annotations, images, literal variables and the data of ConfigMaps. Room, quota and ownership are then the same in every cluster. */
final class PatchCheck {
    /** The annotations that QONNECT reads before it has chosen a cluster. */
    private static final Pattern READ_EARLIER = Pattern.compile(
            "([^/]*\\.)?(qonnect\\.io|helm\\.sh|argoproj\\.io|fluxcd\\.io|camel\\.apache\\.org|knative\\.dev|keda\\.sh)/.*|external-dns.*|"
                    + "sidecar\\.istio\\.io/inject|"
                    + Pattern.quote(LocalName.STORAGE_ANNOTATION));

    private static final String IN_MANIFEST = "Write it in the manifest";

    private final ValueChecks checks;
    private final boolean movesData;

    PatchCheck(ValueChecks checks, boolean movesData) {
        this.checks = checks;
        this.movesData = movesData;
    }

    void check(LocatedValue patch, Manifest target) {
        List<String> fields = new ArrayList<>(List.of("apiVersion", "kind", "metadata"));
        if (target.kind() == ManifestKind.ConfigMap) {
            fields.add("data");
            patch.field("data")
                    .filter(checks::isObject)
                    .ifPresent(data -> data.fields().forEach(this::checkText));
        } else if (target.kind().hasTemplate()) {
            fields.add("spec");
            checkTemplate(patch, target);
        }
        hasOnly(patch, fields);
        patch.field("metadata").ifPresent(metadata -> checkMetadata(metadata, List.of("name", "annotations")));
    }

    private void checkTemplate(LocatedValue patch, Manifest target) {
        Optional<LocatedValue> template = patch.field("spec");
        for (String step :
                Stream.of(target.kind().templatePath().orElseThrow()).skip(1).toList()) {
            template = template.filter(at -> hasOnly(at, List.of(step))).flatMap(at -> at.field(step));
        }
        template.filter(at -> hasOnly(at, List.of("metadata", "spec")))
                .flatMap(at -> at.field("metadata"))
                .ifPresent(metadata -> checkMetadata(metadata, List.of("annotations")));
        JsonNode pod = ManifestKind.podTemplate(target.object()).path("spec");
        template.flatMap(at -> at.field("spec"))
                .filter(at -> hasOnly(at, List.of("containers", "initContainers")))
                .map(LocatedValue::fields)
                .orElse(List.of())
                .forEach(list ->
                        checks.items(list).forEach(container -> checkContainer(container, pod.path(list.key()))));
    }

    private void checkContainer(LocatedValue container, JsonNode written) {
        Optional<JsonNode> base = ClusterOverride.itemNamed(written, container.value());
        if (base.isEmpty()) {
            checks.add(container.problem(
                    ErrorCodes.VALUE,
                    "names no container of the object",
                    "a patch adds no container",
                    "Correct its name"));
        } else if (hasOnly(container, List.of("name", "image", "env"))) {
            container.field("image").ifPresent(this::checkText);
            container
                    .field("image")
                    .filter(image -> movesData)
                    .ifPresent(image -> checks.add(image.problem(
                            ErrorCodes.CANNOT_MOVE_DATA,
                            "is patched in a component with data",
                            "a move pulls the images of the manifests before it stops the pods",
                            "Map the registry at the cluster instead")));
            container
                    .field("env")
                    .map(checks::items)
                    .orElse(List.of())
                    .forEach(variable -> checkVariable(variable, base.get().path("env")));
        }
    }

    private void checkVariable(LocatedValue variable, JsonNode written) {
        if (hasOnly(variable, List.of("name", "value"))) {
            Stream.of("name", "value")
                    .forEach(field -> checks.required(variable, field, "Write its " + field)
                            .ifPresent(this::checkText));
        }
        if (variable.value().path("name").asText().equals(DataPermit.VARIABLE)
                || ClusterOverride.itemNamed(written, variable.value())
                        .filter(base -> base.has("valueFrom"))
                        .isPresent()) {
            checks.add(variable.problem(
                    ErrorCodes.VALUE,
                    "is a variable with valueFrom",
                    "a patch sets only literal variables",
                    "Patch the ConfigMap that it reads"));
        }
    }

    private void checkMetadata(LocatedValue metadata, List<String> fields) {
        hasOnly(metadata, fields);
        for (LocatedValue annotation : metadata.field("annotations")
                .filter(checks::isObject)
                .map(LocatedValue::fields)
                .orElse(List.of())) {
            checkText(annotation);
            if (READ_EARLIER.matcher(annotation.key()).matches()) {
                checks.add(annotation.problem(
                        ErrorCodes.VALUE,
                        "cannot be patched",
                        "QONNECT reads this annotation before it chooses a cluster",
                        IN_MANIFEST));
            }
        }
    }

    private void checkText(LocatedValue at) {
        checks.text(at)
                .filter(text -> !ClusterPlaceholders.in(text).isEmpty()
                        || !EndpointPlaceholderResolver.in(text).isEmpty())
                .ifPresent(text -> checks.add(at.problem(
                        ErrorCodes.PLACEHOLDER, "holds a placeholder", "a patch has only fixed values", IN_MANIFEST)));
    }

    /** Refuses all other fields of an object, and null ones, which would remove something. Returns whether the object is valid. */
    private boolean hasOnly(LocatedValue at, List<String> allowed) {
        List<LocatedValue> refused = at.fields().stream()
                .filter(field -> !allowed.contains(field.key()) || field.value().isNull())
                .toList();
        refused.forEach(field -> checks.add(field.problem(
                ErrorCodes.VALUE,
                "cannot be patched",
                "a patch sets only annotations, images, literal variables and the data of ConfigMaps",
                IN_MANIFEST + "; storage and ingress classes are mapped at the cluster")));
        return checks.isObject(at) && refused.isEmpty();
    }
}
