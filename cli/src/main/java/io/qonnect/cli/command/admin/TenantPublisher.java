package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.TenantRefusal;
import io.qonnect.client.changes.operation.DeleteTenant;
import io.qonnect.client.changes.operation.TenantOperation;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Duration;
import java.util.List;

/**
 * Sets and deletes the limits of a namespace ({@link Tenant}). Waits until each change is accepted, so that it is in
 * effect when the command ends.
 */
public record TenantPublisher(ConnectionOptions connection, Console console, ChangeContext context) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    public void delete(List<String> namespaces) {
        // none is deleted unless all can be
        namespaces.forEach(namespace -> new DeleteTenant(namespace).prepare(context));
        FederationView view = context.applications();
        boolean hasDefault =
                TenantResolver.declared(view.tenants(), Tenant.DEFAULT).isPresent()
                        && !namespaces.contains(Tenant.DEFAULT);
        for (String namespace : namespaces) {
            run(new DeleteTenant(namespace));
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

    void run(TenantOperation operation) {
        long offset = operation.run(context, console::message).offset();
        ProgressWaiter.until(connection, console, TIMEOUT, view -> {
            view.refusedSpec(offset).ifPresent(refusal -> {
                throw RequestFailed.notAccepted(TenantRefusal.sentence(refusal));
            });
            return TenantResolver.generation(view.tenants(), operation.namespace()) >= offset
                    ? OperationProgress.of(OperationProgress.Outcome.Done, List.of())
                    : OperationProgress.of(
                            OperationProgress.Outcome.Waiting,
                            List.of("waiting for the tenant at offset " + offset + " to be accepted"));
        });
    }
}
