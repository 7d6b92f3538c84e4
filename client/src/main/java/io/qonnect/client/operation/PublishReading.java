package io.qonnect.client.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.client.change.ChangeContext;
import io.qonnect.client.change.ChangeRefusal;
import io.qonnect.client.change.RecordPosition;
import io.qonnect.client.change.Right;
import io.qonnect.client.publish.MetricReadingWarnings;
import io.qonnect.client.view.ViewTopic;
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
