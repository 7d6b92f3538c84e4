package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.store.versions.FailedVersions;
import io.qonnect.client.store.versions.HistoryEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** Formats an application's versions as the table that {@code qonnect history} prints. */
public final class VersionHistoryFormatter {
    private VersionHistoryFormatter() {}

    public static String text(List<HistoryEntry> entries, FailedVersions failed) {
        Table table = new Table(List.of("GENERATION", "PUBLISHED", "AUTHOR", "STATUS", "CHANGE"));
        for (HistoryEntry entry : entries) {
            Instant at = entry.at();
            table.row(List.of(
                    Long.toString(entry.generation()),
                    at == null ? "-" : at.truncatedTo(ChronoUnit.SECONDS).toString(),
                    Objects.requireNonNullElse(entry.author(), "-"),
                    (entry.inForce() ? "in force" : "superseded")
                            + (failed.hasFailed(entry.generation()) ? ", failed" : ""),
                    Objects.requireNonNullElse(entry.change(), "-")));
        }
        return table.text();
    }
}
