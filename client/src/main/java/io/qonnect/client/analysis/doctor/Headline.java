package io.qonnect.client.analysis.doctor;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a federation in one sentence, which names the worst harm.
 *
 * @param harm the harm that the text names; null = none
 * @param facts a few counts that put the sentence in proportion
 */
public record Headline(String text, @Nullable Harm harm, List<String> facts) {
    private static final int MAX_NAMED = 4;

    public Headline {
        facts = List.copyOf(facts);
    }

    /** Returns the headline for a reader who sees these findings, applications, components and clusters. */
    public static Headline of(
            Diagnosis diagnosis,
            List<AppStatus> applications,
            List<ComponentStatus> components,
            List<ClusterStatus> clusters) {
        List<HealthCause> causes = components.stream()
                .map(component -> component.health().cause())
                .filter(cause -> cause != HealthCause.Removed)
                .toList();
        long up = causes.stream()
                .filter(cause -> cause.status() == HealthStatus.Up)
                .count();
        String share = causes.isEmpty()
                ? "Nothing runs yet"
                : (up == causes.size() && up > 1 ? "All " : String.format(Locale.ROOT, "%,d of ", up))
                        + String.format(Locale.ROOT, "%,d", causes.size())
                        + (causes.size() == 1 ? " component is up" : " components are up");
        String ready = clusters.stream()
                        .filter(cluster ->
                                cluster.state() == ClusterStatus.State.Ready && cluster.silentSince() == null)
                        .count()
                + " of " + DisplayFormatter.count(clusters.size(), "cluster") + " ready";
        List<String> facts = List.of(share, ready);
        Optional<Finding> platform = diagnosis.findings().stream()
                .filter(finding -> finding.impact() != null && finding.area().compareTo(Finding.Area.lead) <= 0)
                .findFirst();
        if (platform.filter(finding -> finding.area() == Finding.Area.kafka).isPresent()) {
            facts = List.of(
                    "Last known: " + share.substring(0, 1).toLowerCase(Locale.ROOT) + share.substring(1), ready);
        }
        Set<AppKey> whollyDown = applications.stream()
                .filter(status -> status.health().status() == HealthStatus.Down)
                .map(AppStatus::application)
                .collect(Collectors.toSet());
        List<String> down = names(diagnosis, finding -> finding.harm() == Harm.down, whollyDown::contains);
        if (!down.isEmpty()) {
            return new Headline(sentence(down, "down"), Harm.down, facts);
        }
        if (platform.isPresent()) {
            return new Headline("Nothing can move or fail over", Harm.atRisk, facts);
        }
        List<String> inDoubt =
                names(diagnosis, finding -> finding.harm() == Harm.degraded && finding.impact() != null, any -> true);
        if (!inDoubt.isEmpty()) {
            return new Headline(list(inDoubt) + " may be down", Harm.degraded, facts);
        }
        List<String> degraded = names(diagnosis, finding -> finding.harm() == Harm.degraded, any -> true);
        if (!degraded.isEmpty()) {
            return new Headline(sentence(degraded, "degraded"), Harm.degraded, facts);
        }
        return new Headline(
                share, diagnosis.healthy() ? null : Harm.atRisk, List.of(applicationCount(applications.size()), ready));
    }

    /** Returns the applications of some findings, in their order. One that is not affected as a whole is named so. */
    private static List<String> names(Diagnosis diagnosis, Predicate<Finding> selected, Predicate<AppKey> whole) {
        return diagnosis.findings().stream()
                .filter(selected)
                .flatMap(finding -> finding.subjects().stream())
                .flatMap(subject -> Stream.ofNullable(subject.application()))
                .distinct()
                .map(application -> (whole.test(application) ? "" : "part of ") + DisplayFormatter.app(application))
                .toList();
    }

    private static String sentence(List<String> names, String state) {
        return list(names) + (names.size() == 1 ? " is " : " are ") + state;
    }

    private static String list(List<String> names) {
        return names.size() > MAX_NAMED ? applicationCount(names.size()) : OutageSentences.list(names);
    }

    private static String applicationCount(int count) {
        return String.format(Locale.ROOT, count == 1 ? "%,d application" : "%,d applications", count);
    }
}
