package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.versions.HistoryEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** The table of {@code history}. */
public final class HistoryPage {
    private HistoryPage() {}

    public static String text(List<HistoryEntry> entries) {
        Table table = new Table(List.of("GENERATION", "PUBLISHED", "AUTHOR", "STATUS", "CHANGE"));
        for (HistoryEntry entry : entries) {
            Instant at = entry.at();
            table.row(List.of(
                    Long.toString(entry.generation()),
                    at == null ? "-" : at.truncatedTo(ChronoUnit.SECONDS).toString(),
                    Objects.requireNonNullElse(entry.author(), "-"),
                    entry.inForce() ? "in force" : "superseded",
                    Objects.requireNonNullElse(entry.change(), "-")));
        }
        return table.text();
    }
}
