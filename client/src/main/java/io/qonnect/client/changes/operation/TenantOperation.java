package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantOwnershipCheck;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.topic.Topics;
import java.util.List;

/** An operation that sets or removes the limits of a namespace. */
public interface TenantOperation extends Operation<JsonNode> {
    String namespace();

    /** Returns the record for Intake. */
    JsonNode document();

    /** Runs the operation's own guards, and returns its warnings. */
    List<Warning> check(FederationView view);

    /** The limits bind those who may change the namespace, so that right is not enough. */
    @Override
    default Right right() {
        return Right.ADMINISTER;
    }

    @Override
    default Plan<JsonNode> plan(ChangeContext context) {
        FederationView view = context.applications();
        List<Warning> warnings = check(view);
        TenantOwnershipCheck.conflict(view.tenants(), namespace(), context.headers())
                .ifPresent(conflict -> {
                    throw RequestFailed.refused(conflict.sentence());
                });
        return new Plan<>(document(), warnings);
    }

    @Override
    default RecordPosition write(ChangeContext context, JsonNode document) {
        return context.write(Topics.SPECS, writer -> writer.tenant(namespace(), document, context.headers()));
    }
}
