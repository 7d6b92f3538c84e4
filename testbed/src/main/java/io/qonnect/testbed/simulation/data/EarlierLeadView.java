package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.lead.LeadInput;
import java.util.Map;

/**
 * Turns the lead into one of a release without {@code data}, by hiding from it the fields that such a release ignores. The
 * manifests still require the permit.
 */
final class EarlierLeadView {
    private EarlierLeadView() {}

    static LeadInput of(LeadInput input) {
        if (input instanceof LeadInput.WishRead read) {
            return new LeadInput.WishRead(read.partition(), without(read.wish()));
        } else if (input instanceof LeadInput.DecisionRead read) {
            return LeadInput.DecisionRead.of(read.offset(), without(read.decision()));
        }
        return input instanceof LeadInput.ReportRead read ? without(read) : input;
    }

    private static Wish without(Wish wish) {
        ApplicationSpec spec = wish.spec();
        return spec == null
                ? wish
                : wish.withSpec(spec.withComponents(spec.components().stream()
                        .map(component -> component.withData(null))
                        .toList()));
    }

    private static Decision without(Decision decision) {
        return new DecisionBuilder()
                .from(decision)
                .data(Map.of())
                .copies(decision.copies().stream()
                        .map(copy -> new CopyBuilder().from(copy).data(null).build())
                        .toList())
                .build();
    }

    private static LeadInput without(LeadInput.ReportRead read) {
        Report report = read.report();
        ComponentReport component = report.component();
        return component == null
                ? read
                : new LeadInput.ReportRead(
                        read.cluster(),
                        Report.of(report.incarnation(), report.sequence(), component.withData(null)),
                        read.old(),
                        null);
    }
}
