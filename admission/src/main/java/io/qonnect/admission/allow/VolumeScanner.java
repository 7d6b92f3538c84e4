package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.LocalName;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.Map;

/** Finds the needs of a pod's volumes and of claims. */
public final class VolumeScanner {
    /** The annotation that Kubernetes prefers to a claim's {@code storageClassName}. */
    static final String CLASS_ANNOTATION = LocalName.STORAGE_ANNOTATION;

    private static final String FOREIGN_DATA = "the volume may hold the data of a neighbour";

    private VolumeScanner() {}

    static void scanVolumes(JsonNode volumes, NeedCollector needs) {
        for (JsonNode volume : volumes) {
            for (Map.Entry<String, JsonNode> source : volume.properties()) {
                String type = source.getKey();
                // the Pod Security check refuses hostPath, whatever a list says
                if (!type.equals("name") && !type.equals("hostPath")) {
                    String name = type.equals("csi")
                            ? "csi/" + source.getValue().path("driver").asText()
                            : type;
                    needs.add(volume(name, "has a volume of the type " + SafeText.quoted(name))
                            .withValue(source.getValue()));
                }
            }
            scanClaim(volume.at("/ephemeral/volumeClaimTemplate"), needs);
        }
    }

    /** Scans a PersistentVolumeClaim, or a template of one. */
    public static void scanClaim(JsonNode claim, NeedCollector needs) {
        JsonNode spec = claim.path("spec");
        JsonNode annotatedClass = claim.at("/metadata/annotations").path(CLASS_ANNOTATION);
        AnnotationScanner.scanByList(claim, needs);
        scanClass(annotatedClass, needs);
        scanClass(spec.path("storageClassName"), needs);
        scanClass(spec.path("volumeAttributesClassName"), needs);
        scanSource(spec.path("dataSource"), needs);
        scanSource(spec.path("dataSourceRef"), needs);

        String fixed = spec.path("volumeName").asText();
        JsonNode storageClass = annotatedClass.isTextual() ? annotatedClass : spec.path("storageClassName");
        if (!fixed.isEmpty()) {
            needs.add(volume("persistentVolume/" + fixed, "asks for the volume " + SafeText.quoted(fixed)));
        } else if (SpecFieldTable.isSet(spec.path("selector"))) {
            needs.add(volume("persistentVolume/*", "asks for an existing volume by a selector")
                    .withValue(spec.path("selector")));
        } else if ("".equals(storageClass.textValue())) {
            needs.add(volume("persistentVolume/*", "asks for any existing volume by an empty storage class"));
        }
    }

    static void scanClass(JsonNode name, NeedCollector needs) {
        if (!name.asText().isEmpty()) {
            needs.add(Need.of(
                    Allowance.StorageClasses,
                    name.asText(),
                    "has the storage class " + SafeText.quoted(name.asText()),
                    "only a cluster's default class is meant for everybody"));
        }
    }

    private static void scanSource(JsonNode source, NeedCollector needs) {
        if (!source.isEmpty()) {
            String group = source.path("apiGroup").asText();
            String kind = source.path("kind").asText() + (group.isEmpty() ? "" : "." + group);
            needs.add(volume("dataSource/" + kind, "fills a PVC from a " + SafeText.quoted(kind))
                    .withValue(source));
            needs.addNamespace(
                    source.path("namespace").asText(),
                    "dataSource " + source.path("name").asText(),
                    "fills a PVC from");
        }
    }

    private static Need volume(String name, String found) {
        return Need.of(Allowance.Volumes, name, found, FOREIGN_DATA);
    }
}
