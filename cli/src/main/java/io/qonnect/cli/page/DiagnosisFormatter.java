package io.qonnect.cli.page;

import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.analysis.doctor.Finding.Level;
import io.qonnect.client.analysis.doctor.Harm;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats a diagnosis as text, under a heading for each harm. A finding that is ok takes one line; other findings have further lines with the action
 * and the runbook entry.
 */
public final class DiagnosisFormatter {
    private static final String INDENT = " ".repeat(25);

    /** Number of findings of one cause that are listed one by one. Each outage is a cause of its own. */
    private static final int MAX_LISTED = 12;

    private DiagnosisFormatter() {}

    /**
     * Returns the page; every line ends with a line break.
     *
     * @param detailed whether to print every finding of a cause, each with its details for operators
     */
    public static String text(Diagnosis diagnosis, boolean detailed) {
        StringBuilder page = new StringBuilder();
        Finding before = null;
        for (List<Finding> group : diagnosis.groups()) {
            boolean whole = detailed || group.get(0).level() == Level.ok;
            int listed = whole ? group.size() : Math.min(group.size(), MAX_LISTED);
            for (Finding finding : group.subList(0, listed)) {
                boolean sameHarm = finding.harm() == (before == null ? null : before.harm());
                if (!sameHarm) {
                    page.append(before == null ? "" : "\n")
                            .append(heading(finding.harm()))
                            .append('\n');
                }
                append(page, finding, sameHarm && before != null && before.area() == finding.area(), detailed);
                before = finding;
            }
            if (listed < group.size()) {
                page.append(INDENT).append(group.size() - listed).append(" more of this kind; --details lists all.\n");
            }
        }
        boolean hasMore = !detailed
                && diagnosis.findings().stream()
                        .anyMatch(finding -> finding.level() != Level.ok && finding.detail() != null);
        return page.append(hasMore ? "\n--details adds what operators need." : "")
                .append('\n')
                .append(summary(diagnosis))
                .append('\n')
                .toString();
    }

    private static String heading(@Nullable Harm harm) {
        return harm == null
                ? "IN ORDER"
                : switch (harm) {
                    case down -> "DOWN";
                    case degraded -> "DEGRADED";
                    case atRisk -> "AT RISK";
                    case operator -> "FOR THE OPERATOR";
                };
    }

    private static void append(StringBuilder page, Finding finding, boolean sameArea, boolean detailed) {
        page.append(String.format(
                Locale.ROOT,
                "%-14s %-9s %s%n",
                sameArea ? "" : finding.area(),
                finding.level(),
                plain(finding.found())));
        RunbookEntry runbook = finding.runbook();
        appendLine(page, "detail", detailed ? finding.detail() : null);
        appendLine(page, "do", finding.action());
        appendLine(page, "see", runbook == null ? null : "docs/runbook.md#" + runbook.anchor());
    }

    private static void appendLine(StringBuilder page, String label, @Nullable String text) {
        if (text != null) {
            page.append(INDENT).append(label).append(": ").append(plain(text)).append('\n');
        }
    }

    private static String summary(Diagnosis diagnosis) {
        long problems = diagnosis.count(Level.problem);
        long warnings = diagnosis.count(Level.warning);
        return problems == 0 && warnings == 0
                ? "All is well."
                : DisplayFormatter.count(problems, "problem") + ", " + DisplayFormatter.count(warnings, "warning")
                        + ".";
    }

    private static String plain(String text) {
        return DisplayFormatter.plain(text);
    }
}
