package io.qonnect.cli.command.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.admission.tenant.TenantOwnershipCheck;
import io.qonnect.admission.tenant.TenantWarningCheck;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.change.TenantRefusal;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Duration;
import java.util.List;

/**
 * Sets and deletes the limits of a namespace ({@link Tenant}). Waits until each change is accepted, so that it is in
 * effect when the command ends.
 *
 * @param takeOver whether to go on although a Tenant resource owns the tenant
 */
public record TenantPublisher(ConnectionOptions connection, Console console, boolean takeOver) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    void set(FederationView view, String namespace, JsonNode document) {
        ReadResult<Tenant> read = TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(document)), 0);
        if (!read.isOk()) {
            throw RequestFailed.refused(read.problems().stream()
                    .map(problem -> problem.withoutPosition().sentence())
                    .toList());
        }
        requireOwnership(view, namespace);
        send(namespace, document);
        console.data("The limits of " + namespace + " hold for what is published from now on.");
        if (TenantLimitPredictor.tenant(view, namespace)
                .filter(Tenant::inherited)
                .isPresent()) {
            console.message("The other limits are copied from " + Tenant.DEFAULT + ", whose changes no longer apply to "
                    + namespace + ".");
        }
        if (namespace.equals("default")) {
            console.message(
                    "These limits apply to the namespace \"default\" only. The tenant of all namespaces without one is "
                            + Tenant.DEFAULT + ".");
        }
        TenantWarningCheck.warnings(read.orElseThrow(), view.clusters().values(), view.tenants())
                .forEach(warning -> console.message("Warning: " + warning.sentenceForOperators()));
    }

    public void delete(List<String> namespaces) {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Applications);
        for (String namespace : namespaces) {
            if (TenantResolver.declared(view.tenants(), namespace).isEmpty()) {
                throw RequestFailed.notAccepted("There is no tenant " + SafeText.quoted(namespace) + ".");
            }
            requireOwnership(view, namespace);
        }
        boolean hasDefault =
                TenantResolver.declared(view.tenants(), Tenant.DEFAULT).isPresent()
                        && !namespaces.contains(Tenant.DEFAULT);
        for (String namespace : namespaces) {
            send(namespace, TenantDocumentCodec.deletion(namespace));
            console.data(
                    namespace.equals(Tenant.DEFAULT)
                            ? "Namespaces without a tenant have no limits any more. Their applications stay."
                            : namespace
                                    + (hasDefault
                                            ? " has the limits of " + Tenant.DEFAULT + " now."
                                            : " has no limits any more.")
                                    + " Its applications stay.");
        }
    }

    private ChangeHeaders headers() {
        return ChangeHeaders.by(connection.author()).takingOver(takeOver);
    }

    private void requireOwnership(FederationView view, String namespace) {
        TenantOwnershipCheck.conflict(view.tenants(), namespace, headers()).ifPresent(conflict -> {
            throw RequestFailed.refused(conflict.sentence());
        });
    }

    private void send(String namespace, JsonNode document) {
        long offset = connection
                .federation()
                .sendTenant(namespace, document, headers())
                .offset();
        ProgressWaiter.until(connection, console, TIMEOUT, view -> {
            view.refusedSpec(offset).ifPresent(refusal -> {
                throw RequestFailed.notAccepted(TenantRefusal.sentence(refusal));
            });
            return TenantResolver.generation(view.tenants(), namespace) >= offset
                    ? OperationProgress.of(OperationProgress.Outcome.Done, List.of())
                    : OperationProgress.of(
                            OperationProgress.Outcome.Waiting,
                            List.of("waiting for the tenant at offset " + offset + " to be accepted"));
        });
    }
}
