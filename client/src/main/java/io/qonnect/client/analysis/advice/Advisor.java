package io.qonnect.client.analysis.advice;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions of an {@link AdvicePlan} one at a time, and keeps the answers. The caller decides how much time to
 * spend. One thread plans and examines; any thread may ask for a {@link #report}, which runs no dry run.
 */
public final class Advisor {
    /** The age at which an answer is renewed although only prices and other readings have changed. */
    public static final Duration RENEW_AFTER = Duration.ofMinutes(5);

    private final Map<AdviceQuestion, Examination> examinations = new ConcurrentHashMap<>();
    private final Deque<AdviceQuestion> due = new ArrayDeque<>();
    private volatile @Nullable AdvicePlan plan;

    /**
     * One attempt at a question.
     *
     * @param basis see {@link AdvicePlan#basisOf}
     * @param answer null = the dry run failed
     */
    private record Examination(Instant at, int basis, AdviceQuestion.@Nullable Answer answer) {}

    /**
     * Takes a new state of the federation. Answers to questions that no longer arise are dropped. Those that are outdated
     * stay until they are renewed.
     *
     * @param wanted the applications whose questions are to be examined
     */
    public void plan(DryRunSnapshot state, ValueHistory history, Predicate<AppKey> wanted, Instant now) {
        AdvicePlan next = new AdvicePlan(state, history, now);
        plan = next;
        examinations.keySet().retainAll(next.questions().keySet());
        due.clear();
        if (obstacle(next).isEmpty()) {
            next.questions().entrySet().stream()
                    .filter(question ->
                            question.getValue().stream().anyMatch(wanted) && isDue(next, question.getKey(), now))
                    .map(Map.Entry::getKey)
                    .sorted(Comparator.comparing(question -> Optional.ofNullable(examinations.get(question))
                            .map(Examination::at)
                            .orElse(Instant.MIN)))
                    .forEach(due::add);
        }
    }

    private boolean isDue(AdvicePlan next, AdviceQuestion question, Instant now) {
        Examination last = examinations.get(question);
        return last == null || !last.at().plus(RENEW_AFTER).isAfter(now) || last.basis() != next.basisOf(question);
    }

    /** Returns why no dry run is possible. */
    private static Optional<String> obstacle(AdvicePlan plan) {
        try {
            plan.state().requireUsable();
            return Optional.empty();
        } catch (RequestFailed unusable) {
            return Optional.of(String.join(" ", unusable.sentences()));
        }
    }

    /** Whether a question has no answer or an outdated one. */
    public boolean hasWork() {
        return !due.isEmpty();
    }

    /** Examines the question that has waited longest. If its dry run throws, the question counts as not examined until it is due again. */
    public void examineNext() {
        AdvicePlan current = Objects.requireNonNull(plan);
        Instant now = current.at();
        AdviceQuestion question = due.remove();
        AdviceQuestion.Answer answer = null;
        try {
            answer = question.examine(current.input(), current.questions().getOrDefault(question, Set.of()), now);
        } catch (RequestFailed refused) {
            // a change that would be refused, as by a tenant's limits, is not advised
            answer = AdviceQuestion.Answer.NONE;
        } finally {
            examinations.put(question, new Examination(now, current.basisOf(question), answer));
        }
    }

    /** Returns the advice for some applications. Nothing in it names or counts another application. */
    public AdviceReport report(Predicate<AppKey> includes) {
        AdvicePlan current = plan;
        if (current == null) {
            return new AdviceReport(List.of(), 0, null, List.of(), List.of("Nothing has been examined yet."));
        }
        AdviceScope scope = current.scope(includes);
        List<Advice> items = new ArrayList<>();
        List<Instant> times = new ArrayList<>();
        Map<Advice.Kind, List<String>> open = new EnumMap<>(Advice.Kind.class);
        current.questions().forEach((question, concerned) -> {
            if (concerned.stream().noneMatch(includes)) {
                return;
            }
            Examination last = examinations.get(question);
            if (last == null || last.answer() == null) {
                open.computeIfAbsent(question.kind(), none -> new ArrayList<>()).add(question.subject());
            } else {
                times.add(last.at());
                last.answer().adviceFor(scope).ifPresent(items::add);
            }
        });
        items.sort(Comparator.comparingDouble(Advice::size)
                .thenComparingInt(Advice::components)
                .reversed()
                .thenComparing(Advice::title));
        // the plan's order follows what all applications use, and is not for a tenant to see
        List<AdviceReport.NotExamined> notExamined = open.entrySet().stream()
                .map(kind -> AdviceReport.NotExamined.of(
                        kind.getKey(), kind.getValue().stream().sorted().toList()))
                .toList();
        List<String> remarks = new ArrayList<>();
        if (!notExamined.isEmpty()) {
            remarks.add("Not examined yet: "
                    + notExamined.stream().map(AdviceReport.NotExamined::phrase).collect(Collectors.joining(", "))
                    + ".");
            obstacle(current).ifPresent(remarks::add);
        }
        return new AdviceReport(
                items,
                times.size(),
                times.stream().min(Comparator.naturalOrder()).orElse(null),
                notExamined,
                remarks);
    }
}
