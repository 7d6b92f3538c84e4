package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;

/** Publishes an application again with other tiers, or without an affinity or a constraint. */
public record SetPlacement(AppKey application, PlacementChange placement) implements ApplicationOperation {
    @Override
    public ApplicationChange change(ChangeContext context) {
        ApplicationSpec edited = placement.applyTo(context.written(application));
        return context.replaceNewest(application, edited, edited.qos().weights());
    }
}
