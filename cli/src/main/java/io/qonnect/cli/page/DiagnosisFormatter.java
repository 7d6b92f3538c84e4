package io.qonnect.cli.page;

import io.qonnect.client.doctor.Diagnosis;
import io.qonnect.client.doctor.Finding;
import io.qonnect.client.doctor.Finding.Level;
import io.qonnect.client.doctor.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import java.util.Locale;

/**
 * Formats a diagnosis as text. A finding that is ok takes one line; other findings have further lines with the action
 * and the runbook entry.
 */
public final class DiagnosisFormatter {
    private static final String INDENT = " ".repeat(25);

    private DiagnosisFormatter() {}

    /** Returns the page; every line ends with a line break. */
    public static String text(Diagnosis diagnosis) {
        StringBuilder page = new StringBuilder();
        Finding.Area shown = null;
        for (Finding finding : diagnosis.findings()) {
            String area = finding.area() == shown ? "" : finding.area().name();
            shown = finding.area();
            page.append(String.format(Locale.ROOT, "%-14s %-9s %s%n", area, finding.level(), plain(finding.found())));
            String action = finding.action();
            if (action != null) {
                page.append(INDENT).append("do: ").append(plain(action)).append('\n');
            }
            RunbookEntry runbook = finding.runbook();
            if (runbook != null) {
                page.append(INDENT)
                        .append("see: docs/runbook.md#")
                        .append(runbook.anchor())
                        .append('\n');
            }
        }
        return page.append('\n').append(summary(diagnosis)).append('\n').toString();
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
