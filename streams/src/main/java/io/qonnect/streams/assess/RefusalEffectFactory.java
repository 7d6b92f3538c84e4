package io.qonnect.streams.assess;

import io.qonnect.admission.document.DeadLetterFactory;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the effects of a record that the Assess stage refuses: a dead letter and an event. */
final class RefusalEffectFactory {
    private RefusalEffectFactory() {}

    static List<StreamEffect> effects(
            IncomingRecord record, @Nullable String cluster, String code, List<String> sentences, String reason) {
        return List.of(
                new StreamEffect.WriteDeadLetter(DeadLetterFactory.of(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.key(),
                        record.value(),
                        code,
                        sentences)),
                StreamEffect.EmitEvent.of(
                        Severity.Warning,
                        reason,
                        null,
                        cluster != null && DnsLabel.is(cluster) ? cluster : null,
                        "The record in " + record.place() + " is refused: " + sentences.get(0)));
    }

    static List<StreamEffect> tooManyNodes(String cluster, IncomingRecord record) {
        return effects(
                record,
                cluster,
                ErrorCodes.TOO_MANY_NODES,
                List.of("the report is of node number " + (AssessCore.MAX_NODES + 1) + " of " + cluster + "; at most "
                        + AssessCore.MAX_NODES + " nodes of a cluster are counted. Make two clusters of it."),
                EventReasons.REPORT_REFUSED);
    }
}
