package io.qonnect.agent.reconcile.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks, creates and removes the namespaces of applications. Once a namespace is known to be QONNECT's own, this
 * result is cached until an operation in the namespace fails. Such a failure is also how the agent notices a deleted
 * namespace. Other namespaces are read at every check, as administrators may remove their label. Thread safe.
 */
public final class ApplicationNamespaceManager {
    /** Label with which cluster administrators allow applications in a namespace that QONNECT did not create. */
    public static final String APPLICATIONS = "qonnect.io/applications";

    public static final String ALLOWED = "allowed";

    private final MemberClusterApi api;
    private final Set<String> seen = Collections.synchronizedSet(new HashSet<>());

    /** The namespaces that an application may have labelled. Others need not be read for a command that wants no labels. */
    private final Set<String> labelled = Collections.synchronizedSet(new HashSet<>());

    public ApplicationNamespaceManager(MemberClusterApi api) {
        this.api = api;
    }

    /** Whether applications may run in a namespace. */
    public enum NamespaceState {
        /** The namespace does not exist and has to be created. */
        Missing,
        /** An agent created the namespace, or the cluster's administrators allow applications in it. */
        Open,
        /**
         * The namespace belongs to others, whose service accounts and secrets are not meant for applications.
         * Components that already run there may stay.
         */
        Closed
    }

    /**
     * Returns whether a namespace is missing, open to applications or closed to them. Fails if the namespace is being
     * deleted.
     */
    public NamespaceState checkAccess(String name) throws ApiFailure {
        if (seen.contains(name)) {
            return NamespaceState.Open;
        }
        Optional<JsonNode> namespace = api.namespace(name);
        if (namespace.isEmpty()) {
            return NamespaceState.Missing;
        }
        if (KubeObjects.isBeingDeleted(namespace.get())) {
            throw ApiFailure.stillTerminating("namespace " + name);
        }
        if (!OwnershipLabeler.isOurs(namespace.get())) {
            return isAllowed(namespace.get()) ? NamespaceState.Open : NamespaceState.Closed;
        }
        if (InjectionLabels.areManaged(namespace.get())) {
            labelled.add(name);
        }
        seen.add(name);
        return NamespaceState.Open;
    }

    private static boolean isAllowed(JsonNode namespace) {
        return namespace
                .path("metadata")
                .path("labels")
                .path(APPLICATIONS)
                .asText()
                .equals(ALLOWED);
    }

    public static String closedText(String name) {
        return "namespace " + name
                + " is not one of QONNECT's, and nothing was made in it. If applications may use what is"
                + " there: kubectl label namespace " + name + " " + APPLICATIONS + "=" + ALLOWED;
    }

    /** Creates a missing namespace. If somebody else created it in the meantime, it is checked like any other. */
    public void create(String name) throws ApiFailure {
        create(name, Json.mapper().createObjectNode());
    }

    /** Creates the namespace of a command, with the labels that the command wants. */
    public void create(Command command) throws ApiFailure {
        create(command.component().application().namespace(), InjectionLabels.metadata(command));
    }

    private void create(String name, ObjectNode metadata) throws ApiFailure {
        if (seen.contains(name) || api.createNamespace(name, metadata)) {
            seen.add(name);
        } else if (checkAccess(name) != NamespaceState.Open) {
            throw new ApiFailure(409, "Conflict", "namespace " + name + " was created by others in the meantime");
        }
    }

    /** Gives an existing namespace the labels that a command wants. Returns what an administrator must do if the agent may not. */
    public Optional<String> label(Command command) throws ApiFailure {
        String name = command.component().application().namespace();
        if (command.namespaceLabels().isEmpty() && !labelled.contains(name)) {
            return Optional.empty();
        }
        labelled.add(name);
        Optional<JsonNode> namespace = api.namespace(name);
        Optional<ObjectNode> patch = namespace.flatMap(live -> InjectionLabels.patch(command, live));
        if (patch.isEmpty() || !api.hasIstio()) {
            return Optional.empty();
        }
        if (!OwnershipLabeler.isOurs(namespace.orElseThrow())) {
            return Optional.of(
                    "namespace " + name + " is not one of QONNECT's, and lacks the labels that the application wants: "
                            + InjectionLabels.kubectl(command));
        }
        api.patchNamespace(name, patch.get());
        return Optional.empty();
    }

    /**
     * Removes a namespace from the cache of QONNECT's namespaces after an operation in it has failed, as the namespace
     * may have been deleted.
     */
    public void forget(String name) {
        seen.remove(name);
    }

    /**
     * Deletes a namespace if it contains only default objects. A namespace without QONNECT's label is kept, as somebody
     * else created it after QONNECT's namespace of that name was deleted.
     *
     * @param forGood whether nothing will run in the namespace again. If false, the namespace is kept if administrators
     *     changed its pod security labels, so that their change survives a move
     * @return true if the namespace is gone, is being deleted or belongs to others; false if it is kept for now
     */
    public boolean remove(String name, boolean forGood) throws ApiFailure {
        Optional<JsonNode> namespace = api.namespace(name);
        if (namespace.isEmpty()
                || KubeObjects.isBeingDeleted(namespace.get())
                || !OwnershipLabeler.isOurs(namespace.get())) {
            return true;
        }
        if ((!forGood && !OwnershipLabeler.hasOriginalLabels(namespace.get())) || !api.holdsOnlyDefaults(name)) {
            return false;
        }
        labelled.remove(name);
        seen.remove(name);
        api.deleteNamespace(namespace.get());
        return true;
    }
}
