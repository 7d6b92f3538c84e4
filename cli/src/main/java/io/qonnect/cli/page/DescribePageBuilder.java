package io.qonnect.cli.page;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.event.Event;
import java.util.List;
import java.util.function.Predicate;

/** A page of {@code describe}: a first line, followed by sections. */
final class DescribePageBuilder {
    private static final int MAX_EVENTS = 10;

    private final StringBuilder text = new StringBuilder();

    DescribePageBuilder(String head) {
        text.append(head).append('\n');
    }

    /** Adds a section; leaves it out when it has no lines. */
    DescribePageBuilder section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append('\n').append(title).append('\n');
            lines.forEach(l -> text.append("  ").append(l).append('\n'));
        }
        return this;
    }

    /** Adds a section with the most recent of the selected events. */
    DescribePageBuilder events(FederationView view, Predicate<Event> filter) {
        List<Event> all = view.events().stream().filter(filter).toList();
        return section(
                "Events",
                lastOf(MAX_EVENTS, all).stream().map(EventLineFormatter::text).toList());
    }

    static <T> List<T> lastOf(int max, List<T> all) {
        return all.subList(Math.max(0, all.size() - max), all.size());
    }

    String text() {
        return text.toString();
    }
}
