package io.qonnect.client.operation;

import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.ChangeContext;
import io.qonnect.client.publish.PlacementChange;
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
