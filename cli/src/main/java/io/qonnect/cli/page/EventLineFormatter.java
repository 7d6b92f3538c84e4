package io.qonnect.cli.page;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.event.Event;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Formats an event as one line: time, severity, reason, source and message. */
public final class EventLineFormatter {
    /** The fields of a line, as the columns by which events can be sorted. */
    public static final ResourceListing<Event> COLUMNS = ResourceListing.of(
            FederationView::events,
            Event::reason,
            List.of(
                    ResourceListing.<Event>column("TIME", event -> event.at().toString())
                            .sortedBy(event -> event.at().toEpochMilli()),
                    ResourceListing.column("TYPE", event -> event.severity().name()),
                    ResourceListing.column("REASON", Event::reason),
                    ResourceListing.column(
                            "APPLICATION", event -> Objects.requireNonNullElse(event.application(), "-")),
                    ResourceListing.column("CLUSTER", event -> Objects.requireNonNullElse(event.cluster(), "-"))));

    private EventLineFormatter() {}

    public static String text(Event event) {
        return String.format(
                Locale.ROOT,
                "%s  %-7s  %s  %s: %s",
                event.at().truncatedTo(ChronoUnit.MILLIS),
                event.severity(),
                DisplayFormatter.plain(event.reason()),
                DisplayFormatter.plain(event.source()),
                DisplayFormatter.plain(event.message()));
    }
}
