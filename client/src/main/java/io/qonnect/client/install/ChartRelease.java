package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.process.Program;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.ProductVersion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A release of one of QONNECT's charts in a cluster. */
record ChartRelease(KubeContext cluster, String name) {
    static final String FEDERATION = "qonnect";
    static final String AGENT = "qonnect-agent";
    /** The label with the revision that this program began. Later revisions inherit it, so it matches only that one. */
    private static final String OWN_REVISION = "qonnect.io/revision";
    /** The time in which Helm ends a run that waits for no pod. */
    private static final Duration HELM_RUN = Duration.ofSeconds(20);

    String selector() {
        return "app.kubernetes.io/instance=" + name;
    }

    /** Returns the values of the last run, without the tags of another version's images; a missing node = there is no release. */
    JsonNode givenValues() {
        if (newestRecord().isMissingNode()) {
            return MissingNode.getInstance();
        }
        ChartValues values = new ChartValues().merge(get("values"));
        String version = get("metadata").path("version").asText();
        if (ProductVersion.isValid(version) && ProductVersion.ORDER.compare(version, ProductVersion.CURRENT) > 0) {
            throw RequestFailed.notAccepted(cluster.name() + " runs QONNECT " + version + ", and this command line is "
                    + ProductVersion.CURRENT + ". Use the newer one, or go back with Helm (docs/tasks/upgrade.md).");
        }
        if (!version.equals(ProductVersion.CURRENT)) {
            Stream.of("", "mover.", "control.", "agent.", "agent.mover.")
                    .forEach(part -> values.remove(part + "image.tag"));
        }
        return values.json();
    }

    private JsonNode get(String part) {
        return KubeContext.json(cluster.helm()
                .run("get", part, name, "--output=json")
                .orFail("Helm cannot read the release " + name + " in " + cluster.name() + ":"));
    }

    List<JsonNode> render(Path chart, ChartValues values) {
        Program.Result rendered = cluster.helm()
                .run(Json.bytes(values.json()), List.of("template", name, chart.toString(), "--values=-"));
        if (!rendered.succeeded()) {
            throw RequestFailed.refused(
                    Stream.concat(Stream.of("The chart refuses these values:"), rendered.remarks().stream())
                            .toList());
        }
        return ManifestObjects.in(rendered.output().getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Creates an object of the chart ahead of the others, with the marks by which Helm takes it over. */
    void applyEarly(JsonNode object) {
        JsonNode marked = object.deepCopy();
        marked.withObject("/metadata/annotations")
                .put("meta.helm.sh/release-name", name)
                .put("meta.helm.sh/release-namespace", KubeContext.NAMESPACE);
        cluster.apply(marked);
    }

    /** Installs or upgrades the release, and waits for no pod. */
    void apply(Path chart, ChartValues values, Consumer<String> progress) {
        clearInterruptedRun(progress);
        // Helm creates a missing Job again, but does not repeat a failed one
        cluster.list("jobs", selector()).stream()
                .filter(RolloutCheck::hasFailed)
                .forEach(job -> cluster.run("delete", ObjectIds.of(job)));
        int revision = newestRecord().at("/labels/version").asInt() + 1;
        progress.accept(
                (revision == 1 ? "Installing" : "Upgrading") + " the release " + name + " in " + cluster.name());
        cluster.helm()
                .run(
                        Json.bytes(values.json()),
                        List.of(
                                "upgrade",
                                "--install",
                                name,
                                chart.toString(),
                                "--values=-",
                                "--labels=" + OWN_REVISION + "=" + revision))
                .orFail("Helm cannot install " + name + " in " + cluster.name() + ":");
    }

    /** Removes the record of a run that was killed, because Helm would take that run for one in progress for ever. */
    private void clearInterruptedRun(Consumer<String> progress) {
        Poller poller = new Poller(progress);
        JsonNode record = newestRecord();
        while (record.at("/labels/status").asText().startsWith("pending")) {
            if (!poller.retry(HELM_RUN, List.of("an earlier run of Helm has not ended"))) {
                if (!record.path("labels").path(OWN_REVISION).equals(record.at("/labels/version"))) {
                    throw RequestFailed.notAccepted("Somebody else's run of Helm holds the release " + name
                            + ". Wait for that run, or end it with `helm rollback`.");
                }
                cluster.run("delete", "secret/" + record.path("name").asText());
            }
            record = newestRecord();
        }
    }

    /** Returns the metadata of Helm's record of the newest revision. */
    private JsonNode newestRecord() {
        return cluster.list("secrets", "owner=helm,name=" + name).stream()
                .map(secret -> secret.path("metadata"))
                .max(Comparator.comparingInt(
                        metadata -> metadata.at("/labels/version").asInt()))
                .orElse(MissingNode.getInstance());
    }
}
