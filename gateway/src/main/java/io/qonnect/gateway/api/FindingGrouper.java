package io.qonnect.gateway.api;

import io.qonnect.client.doctor.Diagnosis;
import io.qonnect.client.doctor.DiagnosisInput;
import io.qonnect.client.doctor.Finding;
import io.qonnect.client.doctor.RunbookEntry;
import io.qonnect.client.view.AppState;
import io.qonnect.client.view.AppStatus;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.DoctorFindingsCache;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings of {@code doctor} that a user may see, grouped by cause. */
final class FindingGrouper {
    private static final int SENTENCES_PER_GROUP = 5;

    private FindingGrouper() {}

    /**
     * Findings of one cause.
     *
     * @param cause the heading of the runbook's entry, else the area
     * @param action what to do about the first finding; null = nothing
     * @param runbook the entry in the runbook; null = none
     * @param found the first few findings
     * @param applications the first few applications that are concerned
     */
    record FindingGroup(
            Finding.Area area,
            Finding.Level level,
            String cause,
            @Nullable String action,
            @Nullable RunbookEntry runbook,
            int count,
            List<String> found,
            List<AppKey> applications) {}

    private record ApplicationFinding(
            Finding finding, @Nullable AppKey application) {
        String cause() {
            RunbookEntry entry = finding.runbook();
            return entry == null ? finding.area().name() : entry.heading();
        }
    }

    /**
     * Returns the groups, problems first. Findings about the whole federation need the right to view all namespaces,
     * because they may name any application.
     */
    static List<FindingGroup> of(CurrentFederationState state, DoctorFindingsCache findingsCache, ApiRequest request) {
        DiagnosisInput snapshot = findingsCache.snapshot(state.view(), request.now());
        List<ApplicationFinding> all = new ArrayList<>();
        if (request.rights().view().all()) {
            findingsCache.findings().forEach(finding -> all.add(new ApplicationFinding(finding, null)));
        }
        if (request.rights().view().all() || request.rights().operate()) {
            Diagnosis.ofClusters(snapshot).forEach(finding -> all.add(new ApplicationFinding(finding, null)));
        }
        ApplicationQueryHandlers.visibleApplications(state, request)
                .map(VisibleApplication::status)
                .filter(status -> !isHealthy(status))
                .forEach(status -> Diagnosis.ofApplication(snapshot, status)
                        .forEach(finding -> all.add(new ApplicationFinding(finding, status.application()))));
        Diagnosis.ofHubs(snapshot).forEach((key, finding) -> {
            if (request.includes(key)) {
                all.add(new ApplicationFinding(finding, key));
            }
        });
        return all.stream()
                .filter(found -> found.finding().level() != Finding.Level.ok)
                .collect(Collectors.groupingBy(ApplicationFinding::cause, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(FindingGrouper::group)
                .sorted(Comparator.comparing(FindingGroup::level).reversed())
                .toList();
    }

    private static boolean isHealthy(AppStatus status) {
        return status.state() == AppState.Serving
                && status.reasons().isEmpty()
                && status.risks().isEmpty();
    }

    private static FindingGroup group(List<ApplicationFinding> all) {
        Finding first = all.get(0).finding();
        return new FindingGroup(
                first.area(),
                Collections.max(
                        all.stream().map(found -> found.finding().level()).toList()),
                all.get(0).cause(),
                first.action(),
                first.runbook(),
                all.size(),
                all.stream()
                        .limit(SENTENCES_PER_GROUP)
                        .map(found -> found.finding().found())
                        .toList(),
                all.stream()
                        .flatMap(found -> Stream.ofNullable(found.application()))
                        .distinct()
                        .limit(SENTENCES_PER_GROUP)
                        .toList());
    }
}
