package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.input.MetricReadingWarnings;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.List;

/** Publishes or withdraws a value of a cluster or component, given as a record of {@code readings}. */
public record PublishReading(JsonNode record) implements Operation<Reading> {
    @Override
    public Right right() {
        return Right.OPERATE;
    }

    @Override
    public Plan<Reading> plan(ChangeContext context) {
        Reading reading = ChangeRefusal.requireGenerated(
                ReadingParser.read(Json.bytes(record), context.access().now()));
        ViewTopic subjects = reading.subject().component() == null ? ViewTopic.Profiles : ViewTopic.Applications;
        return new Plan<>(
                reading,
                context.viewIfAllowed(ViewTopic.Clusters, subjects)
                        .map(view -> MetricReadingWarnings.of(reading, view))
                        .orElse(List.of()));
    }

    @Override
    public RecordPosition write(ChangeContext context, Reading reading) {
        return context.write(Topics.READINGS, writer -> writer.reading(reading.source(), Json.bytes(record)));
    }
}
