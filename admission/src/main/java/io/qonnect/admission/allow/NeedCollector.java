package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the needs of one object, and leaves out what a built-in list or the object's own namespace covers. */
public final class NeedCollector {
    private final String namespace;
    private final List<Need> needs = new ArrayList<>();

    public NeedCollector(String namespace) {
        this.namespace = namespace;
    }

    public String namespace() {
        return namespace;
    }

    public List<Need> list() {
        return List.copyOf(needs);
    }

    public void add(Need need) {
        if (!BuiltInLists.allow(need)) {
            needs.add(need);
        }
    }

    /**
     * Adds the need to refer to a namespace, unless the name is empty or the object's own.
     *
     * @param purpose a stable word for what the object does there, so that keeping one purpose allows no other
     * @param action what the object does there, such as {@code scrapes}
     */
    public void addNamespace(String other, String purpose, String action) {
        if (isForeign(other)) {
            add(namespaceNeed(other, action).withValue(purpose));
        }
    }

    boolean isForeign(String other) {
        return !other.isEmpty() && !other.equals(namespace);
    }

    static Need namespaceNeed(String other, String action) {
        String where = other.equals(Need.ALL) ? "any namespace" : "the namespace " + SafeText.quoted(other);
        return Need.of(Allowance.Namespaces, other, action + " " + where, "other teams may work there");
    }

    /** Adds the need to pass requests to a host, unless the host is the full name of a Service of the own namespace. */
    public void addDestination(String host) {
        Optional<String> owner = HostNames.namespaceOfService(host);
        if (owner.isPresent()) {
            addNamespace(owner.get(), "destination " + host, "leads to " + SafeText.quoted(host) + " in");
        } else {
            add(Need.of(
                    Allowance.Destinations,
                    host,
                    "leads to " + SafeText.quoted(host),
                    "only a name like web." + namespace + ".svc.cluster.local is known to be its own"));
        }
    }

    /** Adds the need for an entry of the list {@code fields}. */
    public void addField(String name, JsonNode value, String found, String risk) {
        add(Need.of(Allowance.Fields, name, found, risk).withValue(value));
    }
}
