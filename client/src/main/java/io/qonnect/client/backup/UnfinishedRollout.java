package io.qonnect.client.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a backup has of an application whose newest version has not reached all copies: the baseline that the others run,
 * and the state of the roll-out. It stands in the backup's header.
 *
 * @param baseline the document of the last version that was rolled out completely
 * @param needConsent the {@link ApplicationSpec#callsNeedingConsent} of that version
 * @param generation the generation of the newest version, by which agents report the copies that have it
 */
public record UnfinishedRollout(
        JsonNode baseline,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> needConsent,
        long generation,
        InterruptedRollout progress) {
    public UnfinishedRollout {
        Objects.requireNonNull(baseline, "baseline");
        Objects.requireNonNull(progress, "progress");
        needConsent = needConsent == null ? List.of() : List.copyOf(needConsent);
    }

    /**
     * Returns the record of the topic {@code baselines} with which the roll-out goes on.
     *
     * @param headers those with which the newest version is published
     * @param restoredAs the baseline's new generation
     * @param view has the agents' reports
     */
    Wish toBaseline(ChangeHeaders headers, long restoredAs, FederationView view) {
        Application application = ApplicationReader.read(Json.bytes(baseline)).orElseThrow();
        Map<String, List<String>> updated = new TreeMap<>();
        for (ComponentSpec component : application.spec().components()) {
            if (component.spread() != null) {
                updated.put(
                        component.name(),
                        RunningCopyFinder.clustersOf(
                                view,
                                application.key().component(component.name()),
                                report -> report.generation() == generation));
            }
        }
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(application, headers.withNeedConsent(needConsent)),
                        new NamespaceState(),
                        Optional.empty(),
                        restoredAs,
                        null)
                .wish()
                .withInterrupted(progress.withUpdated(updated));
    }
}
