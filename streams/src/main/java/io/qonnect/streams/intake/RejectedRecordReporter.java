package io.qonnect.streams.intake;

import io.qonnect.admission.document.DeadLetterFactory;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the problems of a record into its dead letter and its event. */
final class RejectedRecordReporter {
    private static final int MAX_EVENT_LENGTH = 4_000;

    private RejectedRecordReporter() {}

    static List<StreamEffect> of(IncomingRecord record, @Nullable AppKey application, List<Problem> problems) {
        String count = problems.size() == 1 ? "1 problem" : problems.size() + " problems";
        String name = application == null ? null : application.toString();
        String what = name == null ? "A record" : name;
        String path = problems.get(0).path();
        return List.of(
                new StreamEffect.WriteDeadLetter(DeadLetterFactory.of(
                                record.topic(),
                                record.partition(),
                                record.offset(),
                                record.key(),
                                record.value(),
                                problems)
                        .about(name, path.isEmpty() ? null : path)),
                new StreamEffect.EmitEvent(
                        Severity.Warning,
                        EventReasons.SPEC_REFUSED,
                        name,
                        null,
                        what + " in " + record.place() + " is refused with " + count + ": " + sentences(problems),
                        record.change().author(),
                        null));
    }

    /**
     * Joins all problems into one line, cut to {@link #MAX_EVENT_LENGTH} characters. The dead letter has the full list.
     */
    private static String sentences(List<Problem> problems) {
        String all = problems.stream().map(Problem::sentence).collect(Collectors.joining(" "));
        return all.length() <= MAX_EVENT_LENGTH
                ? all
                : all.substring(0, MAX_EVENT_LENGTH) + "... (the dead letter has all)";
    }

    /** Removes the hash from the dead letters of records that may have a Secret. */
    static List<StreamEffect> withoutHashes(List<StreamEffect> effects) {
        return effects.stream()
                .map(effect -> effect instanceof StreamEffect.WriteDeadLetter refusal
                        ? new StreamEffect.WriteDeadLetter(refusal.letter().withoutHashOfSecrets())
                        : effect)
                .toList();
    }
}
