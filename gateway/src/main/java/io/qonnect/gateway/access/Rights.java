package io.qonnect.gateway.access;

import io.qonnect.client.changes.Right;
import io.qonnect.client.store.Visibility;

/**
 * What a user may do.
 *
 * @param view the namespaces whose applications the user may view
 * @param change the namespaces in which the user may publish and delete applications, provided that the user may also
 *     view them
 * @param operate whether the user may cordon, drain and change clusters
 */
public record Rights(NamespaceSet view, NamespaceSet change, boolean operate) implements Visibility {
    public static final Rights ALL = new Rights(NamespaceSet.ALL, NamespaceSet.ALL, true);
    public static final Rights VIEW_ALL = new Rights(NamespaceSet.ALL, NamespaceSet.NONE, false);
    public static final Rights NONE = new Rights(NamespaceSet.NONE, NamespaceSet.NONE, false);

    public boolean mayView(String namespace) {
        return view.contains(namespace);
    }

    public boolean mayChange(String namespace) {
        return mayView(namespace) && change.contains(namespace);
    }

    public boolean allows(Right right) {
        return switch (right.kind()) {
            case View -> mayView(right.namespace());
            case Change -> mayChange(right.namespace());
            case ChangeAll -> view.all() && change.all();
            case Operate -> operate;
            case Administer -> operate && allows(Right.CHANGE_ALL);
        };
    }

    /** Whether the user may view the clusters. Every user who has any right may view them. */
    public boolean mayViewClusters() {
        return operate || !view.equals(NamespaceSet.NONE);
    }

    @Override
    public boolean showsNamespace(String namespace) {
        return mayView(namespace);
    }

    @Override
    public boolean showsAll() {
        return view.all();
    }
}
