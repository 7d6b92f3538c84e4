package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Builds an application from plain manifests. The application has one component with all the manifests, so that the
 * objects run in one cluster and find each other as they do without QONNECT.
 *
 * @param key namespace and name of the application
 * @param tiers tiers that the application may run in; empty = all
 * @param weights weights of the objectives; empty = the defaults
 * @param without kinds of objects to leave out
 * @param hooks what to do with hooks; null = order them if Helm would wait for one
 * @param clusters the only clusters that the application may run in; empty = all
 * @param entry what happens to the application's entry (such as an Ingress) in a move; null = not specified
 * @param data the fields of the component's {@code data}; empty = its claims do not move
 */
@Value.Builder
@RecordStyle
public record ManifestApplicationFactory(
        AppKey key,
        List<String> tiers,
        Map<Objective, Double> weights,
        List<String> without,
        @Nullable HookPolicy hooks,
        List<String> clusters,
        @Nullable String entry,
        Map<String, String> data)
        implements WithManifestApplicationFactory {

    /** Maps paths in the generated document to the command line options that fill them. */
    private static final Map<String, String> OPTIONS = Map.of(
            "metadata.*",
            "--name",
            ".*\\.tier(\\[.*)?",
            "--tier",
            ".*\\.clusterNames(\\[.*)?",
            "--cluster",
            ".*\\.entry",
            "--entry",
            ".*]\\.data(\\..*)?",
            "--data");

    /** Returns the application, or all of its problems. */
    public ReadResult<PreparedApplication> build(ManifestBundle bundle) {
        // released command lines apply Argo CD's hooks with all other objects, and their users may rely on that
        boolean hasHelmJobs = ApplicationAssembler.hasJobsOfHelm(bundle.objects());
        HookPolicy policy = hooks != null ? hooks : hasHelmJobs ? HookPolicy.Ordered : HookPolicy.all;
        return new ApplicationAssembler(key, without, policy, false)
                .assemble(
                        LocatedValue.withoutPosition(document()), bundle, ManifestApplicationFactory::withUserLocation);
    }

    private ObjectNode document() {
        ObjectNode document = ApplicationExporter.head(key);
        ObjectNode spec = document.putObject("spec");
        if (!weights.isEmpty()) {
            ObjectNode all = spec.putObject("qos").putObject("weights");
            weights.forEach((objective, weight) -> all.put(objective.name(), weight));
        }
        ObjectNode component = spec.putArray("components").addObject().put("name", key.name());
        if (!tiers.isEmpty()) {
            ArrayNode list = component.putArray("tier");
            tiers.forEach(list::add);
        }
        if (!clusters.isEmpty()) {
            clusters.forEach(component.withObject("/placement/clusterAffinity").putArray("clusterNames")::add);
        }
        if (entry != null) {
            component.put("entry", entry);
        }
        data.forEach((field, value) -> component.withObjectProperty("data").put(field, value));

        return document;
    }

    /**
     * Rewrites the location of a problem: users know their manifests and the command line, but not the generated
     * document.
     */
    private static Problem withUserLocation(Problem problem) {

        String option = OPTIONS.entrySet().stream()
                .filter(each -> problem.path().matches(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("the application");
        return new Problem(problem.code(), option, 0, 0, problem.found(), problem.allowed(), problem.fix(), null);
    }
}
