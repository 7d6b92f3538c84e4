package io.qonnect.cli.command.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.reader.StrictDocumentParser;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;

/**
 * Sets and deletes the limits of a namespace ({@link Tenant}). Waits until each change is accepted, so that it is in
 * effect when the command ends.
 */
public record TenantPublisher(ConnectionOptions connection, Console console) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    void set(String namespace, JsonNode document) {
        ReadResult<Tenant> read = TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(document)), 0);
        if (!read.isOk()) {
            throw RequestFailed.refused(read.problems().stream()
                    .map(problem -> problem.withoutPosition().sentence())
                    .toList());
        }
        send(namespace, document);
        console.data("The limits of " + namespace + " hold for what is published from now on.");
    }

    public void delete(List<String> namespaces) {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Applications);
        for (String namespace : namespaces) {
            if (TenantResolver.declared(view.tenants(), namespace).isEmpty()) {
                throw RequestFailed.notAccepted("There is no tenant " + SafeText.quoted(namespace) + ".");
            }
        }
        for (String namespace : namespaces) {
            send(namespace, TenantDocumentCodec.deletion(namespace));
            console.data(namespace + " has no limits any more. Its applications stay.");
        }
    }

    private void send(String namespace, JsonNode document) {
        long offset;
        try (RecordSender sender = connection.sender()) {
            offset = sender.send(
                            Topics.SPECS, RecordSender.SPEC, TenantDocumentCodec.key(namespace), Json.bytes(document))
                    .offset();
        }
        ProgressWaiter.until(connection, console, TIMEOUT, view -> {
            if (view.refusedSpec(offset).isPresent()) {
                throw RequestFailed.notAccepted(
                        "The tenant was refused, because Streams does not know tenants. Upgrade Streams first.");
            }
            Tenant accepted = view.tenants().get(namespace);
            return accepted != null && accepted.generation() >= offset
                    ? new OperationProgress(OperationProgress.Outcome.Done, List.of())
                    : new OperationProgress(
                            OperationProgress.Outcome.Waiting,
                            List.of("waiting for the tenant at offset " + offset + " to be accepted"));
        });
    }
}
