package io.qonnect.cli.page;

import static io.qonnect.cli.page.ResourceListing.column;
import static io.qonnect.cli.page.ResourceListing.wide;

import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.pods.PodStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.problem.SafeText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Defines the items and columns of {@code qonnect get pods}. */
public final class PodListing {
    public static final ResourceListing<PodStatus> PODS = of(Clock.systemUTC());

    private static final int MAX_QUOTE_LENGTH = 120;

    private static final int MAX_NOTED = Spread.MAX_CLUSTERS;

    private PodListing() {}

    static ResourceListing<PodStatus> of(Clock clock) {
        return new ResourceListing<>(
                PodStatus::all,
                pod -> "pod/" + pod.application() + "/" + pod.cluster() + "/" + pod.name(),
                List.of(
                        column("APPLICATION", pod -> DisplayFormatter.app(pod.application())),
                        column("COMPONENT", PodStatus::component),
                        column("CLUSTER", PodStatus::cluster),
                        column("POD", PodStatus::name),
                        column("READY", PodStatus::ready),
                        column("STATE", PodListing::state),
                        column("RESTARTS", pod -> Integer.toString(pod.restarts())),
                        ResourceListing.<PodStatus>column("AGE", pod -> age(pod.created(), clock.instant()))
                                .sortedBy(pod -> pod.created() == null
                                        ? null
                                        : -pod.created().toEpochMilli()),
                        wide("NODE", pod -> Objects.requireNonNullElse(pod.node(), "-")),
                        wide("REASON", PodListing::reason)),
                pod -> List.of(pod.condition() == PodStatus.Condition.Ready ? "-" : reason(pod)),
                PodStatus::withoutCreated);
    }

    /** Returns what the table of these copies does not show, such as pods that are only counted. Of many sites, a few are named. */
    public static List<String> notes(List<CopyContents> copies) {
        List<String> notes = new ArrayList<>();
        copies.stream()
                .filter(copy -> !copy.notes().isEmpty())
                .collect(Collectors.groupingBy(
                        copy -> DisplayFormatter.app(copy.application()) + "/" + copy.component(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((component, noted) -> {
                    noted.stream()
                            .limit(MAX_NOTED)
                            .forEach(copy -> copy.notes()
                                    .forEach(note -> notes.add(component + " in " + copy.cluster() + ": " + note)));
                    if (noted.size() > MAX_NOTED) {
                        notes.add(component + " has such notes in "
                                + DisplayFormatter.count(noted.size() - MAX_NOTED, "more cluster")
                                + "; --cluster NAME shows those of one.");
                    }
                });
        return notes;
    }

    static String state(PodStatus pod) {
        return pod.state() + (pod.condition() == PodStatus.Condition.Outdated ? " (outdated)" : "");
    }

    /** Returns an age in its largest unit, as kubectl does: {@code 45s}, {@code 12m}, {@code 5h} or {@code 3d}. */
    static String age(@Nullable Instant created, Instant now) {
        if (created == null) {
            return "-";
        }
        long seconds = Math.max(0, Duration.between(created, now).toSeconds());
        if (seconds < 120) {
            return seconds + "s";
        }
        if (seconds < 2 * 3600) {
            return seconds / 60 + "m";
        }
        return seconds < 48 * 3600 ? seconds / 3600 + "h" : seconds / (24 * 3600) + "d";
    }

    /** Returns the pod's message and the last line of its last words. */
    private static String reason(PodStatus pod) {
        List<String> words = pod.lastWords();
        String quote =
                words.isEmpty() ? "" : ": " + SafeText.plain(words.getLast().strip(), MAX_QUOTE_LENGTH);
        return pod.message() == null ? "-" : pod.message() + quote;
    }
}
