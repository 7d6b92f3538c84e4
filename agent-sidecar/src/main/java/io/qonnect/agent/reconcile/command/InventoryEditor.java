package io.qonnect.agent.reconcile.command;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.name.ComponentKey;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Changes one component's entry in the stored inventory, and holds the inventory as last written. */
public final class InventoryEditor {
    private final MemberClusterApi api;
    private final ComponentKey component;
    private AppInventory inventory;

    public InventoryEditor(MemberClusterApi api, ComponentKey component, AppInventory inventory) {
        this.api = api;
        this.component = component;
        this.inventory = inventory;
    }

    public ComponentKey component() {
        return component;
    }

    public AppInventory inventory() {
        return inventory;
    }

    /** Returns the component's entry, which must exist. */
    public InventoryEntry entry() {
        return Objects.requireNonNull(inventory.components().get(component.component()));
    }

    /** Stores the changed entry, unless nothing changes. */
    public void update(UnaryOperator<InventoryEntry> change) throws ApiFailure {
        InventoryEntry changed = change.apply(entry());
        if (!changed.equals(entry())) {
            Map<String, InventoryEntry> components = new TreeMap<>(inventory.components());
            components.put(component.component(), changed);
            inventory = api.write(inventory.withComponents(components));
        }
    }

    public void updateDetails(UnaryOperator<EntryDetails> change) throws ApiFailure {
        update(entry -> entry.withDetails(change));
    }
}
