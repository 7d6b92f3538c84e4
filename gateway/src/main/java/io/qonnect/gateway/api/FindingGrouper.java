package io.qonnect.gateway.api;

import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.analysis.doctor.Harm;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings of {@code doctor} that a user may see, grouped by cause. */
final class FindingGrouper {
    /** The number of findings of a group that the first page carries. */
    static final int FIRST_FEW = 5;

    private FindingGrouper() {}

    /**
     * Findings of one cause.
     *
     * @param cause the heading of the runbook's entry, else the area
     * @param action what to do about the first finding; null = nothing
     * @param runbook the entry in the runbook; null = none
     * @param found the first few findings
     * @param applications the first few applications that are concerned
     * @param harm what users suffer from each of the findings
     * @param findings the findings in full
     */
    record FindingGroup(
            Finding.Area area,
            Finding.Level level,
            String cause,
            @Nullable String action,
            @Nullable RunbookEntry runbook,
            int count,
            List<String> found,
            List<AppKey> applications,
            Harm harm,
            List<Finding> findings) {}

    /**
     * Returns the warnings and problems. Findings about the whole federation need the right to view all namespaces,
     * because they may name any application.
     *
     * @param shown the applications that the request may show
     */
    static Diagnosis diagnose(
            GatewayModels models, CurrentFederationState state, List<VisibleApplication> shown, ApiRequest request) {
        // without Kafka, the clusters are judged as of the last contact: that they are not heard since says nothing of
        // them
        Optional<Instant> unheardSince =
                models.present().currentAt().filter(any -> !models.present().isCurrent(request.now()));
        DiagnosisInput snapshot = models.checkup().snapshot(state.view(), unheardSince.orElse(request.now()));
        boolean viewsAll = request.rights().view().all();
        List<Finding> all = new ArrayList<>(Diagnosis.ofWorkloads(
                snapshot,
                shown.stream().map(VisibleApplication::status).toList(),
                request::includes,
                viewsAll || request.rights().operate()));
        if (unheardSince.isPresent()) {
            all.add(Diagnosis.ofUnheardKafka(unheardSince.get()));
        } else if (viewsAll) {
            // Kafka is heard, so a finding of the last inspection that says otherwise is outdated
            models.checkup().findings().stream()
                    .filter(finding -> finding.runbook() != RunbookEntry.NO_BROKER)
                    .forEach(all::add);
        }
        return new Diagnosis(all.stream()
                .filter(finding -> finding.level() != Finding.Level.ok)
                .toList());
    }

    /**
     * Returns the groups, worst first.
     *
     * @param listed the number of findings that each group has in full
     */
    static List<FindingGroup> of(Diagnosis diagnosis, int listed) {
        return diagnosis.groups().stream().map(group -> group(group, listed)).toList();
    }

    private static FindingGroup group(List<Finding> all, int listed) {
        Finding first = all.get(0);
        RunbookEntry entry = first.runbook();
        return new FindingGroup(
                first.area(),
                first.level(),
                entry == null ? first.area().name() : entry.heading(),
                first.action(),
                entry,
                all.size(),
                all.stream().limit(FIRST_FEW).map(Finding::found).toList(),
                all.stream()
                        .flatMap(finding -> finding.subjects().stream())
                        .flatMap(subject -> Stream.ofNullable(subject.application()))
                        .distinct()
                        .limit(FIRST_FEW)
                        .toList(),
                Objects.requireNonNull(first.harm()),
                all.stream().limit(listed).toList());
    }
}
