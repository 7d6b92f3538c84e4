package io.qonnect.client.reason;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the words of warnings. {@code -Dqonnect.golden=write} regenerates their page. */
class WarningTest {
    private static final Path PAGE = Path.of("../docs/reference/warnings.md");
    private static final String HEAD = """
            # Warnings

            Commands and previews warn about a change that is valid, but may not do what you expect. A warning does not stop the change;
            for refusals, see [Error codes](errors.md). Each heading links to the runbook. Words in italics stand for names and values, and words
            in square brackets may be missing. PVC stands for PersistentVolumeClaim.

            <!-- Generated from WarningCode.java; edit the text there. -->
            """;

    @Test
    void pageHasEveryWarningWithItsRemedy() throws IOException {
        StringBuilder page = new StringBuilder(HEAD);
        Stream.of(WarningCode.values())
                .collect(Collectors.groupingBy(
                        WarningCode::runbook,
                        LinkedHashMap::new,
                        Collectors.mapping(WarningTest::row, Collectors.joining())))
                .forEach((entry, rows) ->
                        page.append("\n## [%s](../runbook.md#%s)\n\n| Message | What to do |\n|---|---|\n%s"
                                .formatted(entry.heading(), entry.anchor(), rows)));
        if ("write".equals(System.getProperty("qonnect.golden"))) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("run this test with -Dqonnect.golden=write").hasContent(page.toString());
    }

    @Test
    void putsLabelSummaryAndRemedyTogether() {
        Warning warning = WarningCode.STARTS_EMPTY.of("db", "", "a");

        assertThat(warning.text())
                .startsWith("Warning: db starts empty. Its newest data stays in a,")
                .endsWith(". " + warning.remedy());
        assertThat(warning.about("shop").text()).isEqualTo("Warning for shop: " + warning.message());
        assertThat(Json.text(warning)).isEqualTo(Json.text(warning.text()));
    }

    @Test
    void leavesTheTextOfUsersAsItIs() {
        assertThat(WarningCode.CLUSTER_UNKNOWN
                        .of("f", "[<field>]$1\\", "<cluster>")
                        .text())
                .contains("[<field>]$1\\")
                .endsWith("<cluster>?");
    }

    @Test
    void needsAValueForEachPlaceholder() {
        assertThatThrownBy(() -> WarningCode.HANDED_BACK.of("web")).isInstanceOf(IllegalArgumentException.class);
    }

    /** Returns a row of the page. Markdown shows no italics inside code, so placeholders keep their brackets there. */
    private static String row(WarningCode code) {
        assertThat(code.remedy).isNotBlank();
        return ("| " + code.summary + " | " + code.remedy + " |\n")
                .replaceAll("<(\\w+)>(?=[^`]*(`[^`]*`[^`]*)*$)", "*$1*");
    }
}
