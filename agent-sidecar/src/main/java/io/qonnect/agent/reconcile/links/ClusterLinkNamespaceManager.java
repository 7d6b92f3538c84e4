package io.qonnect.agent.reconcile.links;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.namespace.ApplicationNamespaceManager;
import io.qonnect.kb.name.AppKey;

/**
 * Provides the namespace of an application in a cluster where only the application's callers run. As for components, a
 * namespace that others created is used only if the cluster's administrators allow applications in it.
 */
public final class ClusterLinkNamespaceManager {
    private final MemberClusterApi api;

    public ClusterLinkNamespaceManager(MemberClusterApi api) {
        this.api = api;
    }

    /** Creates the namespace unless it exists. Fails if applications may not use it. */
    public void open(AppKey application) throws ApiFailure {
        // create a new instance for each call, as its cache of allowed namespaces would become stale when a namespace
        // is deleted
        ApplicationNamespaceManager namespaces = new ApplicationNamespaceManager(api);
        String name = application.namespace();
        switch (namespaces.checkAccess(name)) {
            case Missing -> namespaces.create(name);
            case Closed ->
                throw new ApiFailure(422, "NamespaceNotAllowed", ApplicationNamespaceManager.closedText(name));
            case Open -> {}
        }
    }

    /** Deletes the namespace if an agent made it and nothing is in it. Returns whether nothing is left to delete. */
    public boolean remove(AppKey application) throws ApiFailure {
        return new ApplicationNamespaceManager(api).remove(application.namespace(), false);
    }
}
