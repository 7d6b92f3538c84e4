package io.qonnect.client.reason;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the runbook has every entry that {@code doctor} refers to, and that the runbook's links have a target.
 */
class RunbookEntryTest {
    private static final Path RUNBOOK = Path.of("../docs/runbook.md");

    private static final Pattern LINK = Pattern.compile("\\(#([a-z0-9_-]+)\\)");

    @Test
    void hasAllEntriesOfDoctor() throws IOException {
        assertThat(headings())
                .containsAll(Arrays.stream(RunbookEntry.values())
                        .map(RunbookEntry::heading)
                        .toList());
    }

    @Test
    void linksHaveTargets() throws IOException {
        Set<String> anchors = headings().stream().map(RunbookEntry::anchor).collect(Collectors.toSet());
        Matcher link = LINK.matcher(Files.readString(RUNBOOK));
        Set<String> links = new TreeSet<>();
        while (link.find()) {
            links.add(link.group(1));
        }
        assertThat(links).isNotEmpty();
        assertThat(anchors).containsAll(links);
    }

    private static List<String> headings() throws IOException {
        return Files.readAllLines(RUNBOOK).stream()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring(4).strip())
                .toList();
    }
}
