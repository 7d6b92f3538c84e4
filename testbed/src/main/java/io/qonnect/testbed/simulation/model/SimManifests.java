package io.qonnect.testbed.simulation.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Optional;

/** The objects that users publish and that the clusters and the checks have to recognize. */
public final class SimManifests {
    /** Termination grace period of the pods, in seconds. */
    public static final int GRACE_SECONDS = 1;
    /** Name of the component that has a PersistentVolumeClaim in stateful applications. */
    public static final String WITH_DATA = "details";
    /** Object id of the PersistentVolumeClaim in a stateful application. */
    public static final String CLAIM = "PersistentVolumeClaim/data";
    /** Name of the custom resource for which an operator creates a claim. */
    public static final String DATABASE = "db";

    private static final String DATABASE_KIND = "Database";
    public static final String CRON_JOB_NAME = "bill";
    public static final String CRON_JOB = "CronJob/" + CRON_JOB_NAME;

    private SimManifests() {}

    public static ObjectNode manifest(String apiVersion, String kind, String name) {
        ObjectNode manifest =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        manifest.putObject("metadata").put("name", name);
        return manifest;
    }

    /** Returns the custom resource that users publish. */
    public static JsonNode database() {
        return manifest("example.org/v1", DATABASE_KIND, DATABASE);
    }

    public static boolean isDatabase(JsonNode manifest) {
        return manifest.path("kind").asText().equals(DATABASE_KIND);
    }

    /** Returns the CronJob that users publish. */
    public static JsonNode cronJob(boolean forbids) {
        ObjectNode manifest = manifest("batch/v1", "CronJob", CRON_JOB_NAME);
        manifest.putObject("spec").put("schedule", "* * * * *").put("concurrencyPolicy", forbids ? "Forbid" : "Allow");
        return manifest;
    }

    /** Returns the Job among the manifests of a component. */
    public static Optional<JsonNode> findJob(List<JsonNode> manifests) {
        return manifests.stream()
                .filter(manifest -> manifest.path("kind").asText().equals("Job"))
                .findFirst();
    }
}
