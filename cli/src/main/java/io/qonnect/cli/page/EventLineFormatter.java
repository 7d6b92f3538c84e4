package io.qonnect.cli.page;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.event.Event;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats an event as one line: time, severity, reason, source and message. */
public final class EventLineFormatter {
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
