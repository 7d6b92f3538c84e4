package io.qonnect.client.analysis.doctor;

import io.qonnect.client.text.DisplayFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences with which findings name the components that are down. */
final class OutageSentences {
    private OutageSentences() {}

    /** Returns a sentence for each reason, with all components that have it and since when they are down. */
    static String of(List<Impact.Victim> victims, Instant now) {
        Map<List<Object>, List<Impact.Victim>> byReason = victims.stream()
                .collect(Collectors.groupingBy(
                        victim -> List.of(victim.inDoubt(), victim.why()), LinkedHashMap::new, Collectors.toList()));
        return byReason.values().stream().map(same -> sentence(same, now)).collect(Collectors.joining(" "));
    }

    private static String sentence(List<Impact.Victim> same, Instant now) {
        Impact.Victim first = same.get(0);
        String verb = first.inDoubt() ? " may be down" : same.size() == 1 ? " is down" : " are down";
        String since = earliest(same)
                .map(at -> " since " + at.truncatedTo(ChronoUnit.SECONDS) + " ("
                        + DisplayFormatter.span(Duration.between(at, now.isBefore(at) ? at : now)) + ")")
                .orElse("");
        return list(same.stream()
                        .map(victim -> DisplayFormatter.app(victim.application()) + "/" + victim.component())
                        .toList())
                + verb + since + ": " + first.why() + ".";
    }

    static Optional<Instant> earliest(List<Impact.Victim> victims) {
        return victims.stream()
                .flatMap(victim -> Stream.ofNullable(victim.since()))
                .min(Comparator.naturalOrder());
    }

    /** Joins names as in "a, b and c". */
    static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
