package io.qonnect.cli.page;

import io.qonnect.client.text.Texts;
import io.qonnect.kb.event.Event;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Formats an event as one line: time, severity, reason, source and message. */
public final class EventLine {
    private EventLine() {}

    public static String text(Event event) {
        return String.format(
                Locale.ROOT,
                "%s  %-7s  %s  %s: %s",
                event.at().truncatedTo(ChronoUnit.MILLIS),
                event.severity(),
                Texts.plain(event.reason()),
                Texts.plain(event.source()),
                Texts.plain(event.message()));
    }
}
