package io.qonnect.client.rights;

import io.qonnect.admission.manifest.AllowedKind;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The Kubernetes objects that grant the agent and the watchdog of a cluster their least privileges, as YAML for
 * {@code kubectl apply}. The YAML contains a namespace. The agent and the watchdog each get a service account and a
 * Role in that namespace, and a ClusterRole.
 */
public final class AgentRbacManifests {
    /** The namespace in which the agent stores its state. */
    public static final String NAMESPACE = "qonnect-system";

    /** The agent's service account, which also names its roles. */
    public static final String NAME = "qonnect-agent";

    /** The Secret with the service account's token, for an agent that runs outside the cluster. */
    public static final String TOKEN = "qonnect-agent-token";

    /**
     * The service account of the watchdog. When the agent stops responding, the watchdog stops the components that must
     * never run in two clusters.
     */
    public static final String WATCHDOG = "qonnect-watchdog";

    /** The verbs for a kind that the agent applies and restores after drift. */
    private static final List<String> WRITE = List.of("get", "create", "patch", "delete", "list", "watch");

    private AgentRbacManifests() {}

    /** One rule of a role. Without {@code names}, the rule holds for all objects of its resources. */
    private record Rule(
            String why, List<String> groups, List<String> resources, List<String> names, List<String> verbs) {
        static Rule forAnyName(String why, List<String> groups, List<String> resources, List<String> verbs) {
            return new Rule(why, groups, resources, List.of(), verbs);
        }

        String text() {
            return "# " + why + "\n- apiGroups: " + list(groups) + "\n  resources: " + list(resources)
                    + (names.isEmpty() ? "" : "\n  resourceNames: " + list(names)) + "\n  verbs: " + list(verbs) + "\n";
        }

        private static String list(List<String> items) {
            return items.stream().map(i -> "\"" + i + "\"").collect(Collectors.joining(", ", "[", "]"));
        }
    }

    /**
     * Returns the rights that every cluster needs.
     */
    public static String yaml() {
        return """
            # The rights of QONNECT in a member cluster: kubectl apply -f FILE
            apiVersion: v1
            kind: Namespace
            metadata:
              name: %s
              labels: {app.kubernetes.io/managed-by: qonnect}
            """.formatted(NAMESPACE)
                + "---\n# The agent.\n"
                + account(NAME, clusterRules(), namespaceRules())
                + addedRole(
                        QuotaPolicy.ROLE, "The quotas of tenants. Deleting this role deletes them too", quotaRules())
                + "---\n"
                + "# The watchdog, which stops exclusive components when the agent is not heard. Not needed without"
                + " such.\n"
                + account(WATCHDOG, watchdogRules(), List.of(leaseRule()));
    }

    /**
     * Returns an extra ClusterRole and its binding, which let the agent route calls between clusters with the given
     * driver. Returns an empty string if the driver needs no extra permissions.
     */
    public static String yaml(ConnectivityDriverType driver) {
        if (driver == ConnectivityDriverType.VALUES) {
            return "";
        }
        List<Rule> rules = new ArrayList<>();
        rules.add(Rule.forAnyName(
                "The endpoints that other clusters call.",
                List.of(LinkObjectKind.ENDPOINT_SLICE.group()),
                List.of(LinkObjectKind.ENDPOINT_SLICE.resource()),
                List.of("list", "watch")));
        driver.kinds()
                .forEach(kind -> rules.add(Rule.forAnyName(
                        "Objects of the driver.", List.of(kind.group()), List.of(kind.resource()), WRITE)));
        if (driver == ConnectivityDriverType.SERVICE) {
            rules.add(Rule.forAnyName(
                    "The addresses of headless Services for kube-dns, which reads no EndpointSlices.",
                    List.of(""),
                    List.of("endpoints"),
                    List.of("get", "create", "patch")));
        }
        if (driver == ConnectivityDriverType.MCS) {
            rules.add(Rule.forAnyName(
                    "The same on GKE, which has a group of its own.",
                    List.of("net.gke.io"),
                    List.of("serviceexports"),
                    WRITE));
            rules.add(Rule.forAnyName(
                    "A move waits until the import has the new cluster.",
                    List.of("multicluster.x-k8s.io", "net.gke.io"),
                    List.of("serviceimports"),
                    List.of("list")));
        }
        if (driver.isIstio()) {
            String why = "The entries, routes and policies of applications.";
            rules.add(Rule.forAnyName(
                    why,
                    List.of("gateway.networking.k8s.io"),
                    List.of("gateways", "grpcroutes", "httproutes", "tcproutes", "tlsroutes"),
                    WRITE));
            rules.add(Rule.forAnyName(
                    why,
                    List.of("networking.istio.io"),
                    List.of("gateways", "proxyconfigs", "serviceentries", "sidecars", "virtualservices"),
                    WRITE));
            rules.add(Rule.forAnyName(
                    why,
                    List.of("security.istio.io"),
                    List.of("authorizationpolicies", "peerauthentications", "requestauthentications"),
                    WRITE));
            rules.add(Rule.forAnyName(why, List.of("telemetry.istio.io"), List.of("telemetries"), WRITE));
            rules.add(Rule.forAnyName(
                    "To change the labels by which a namespace asks for Istio's proxy.",
                    List.of(""),
                    List.of("namespaces"),
                    List.of("patch")));
        }
        return addedRole(NAME + "-connectivity", "The connectivity driver " + driver.id(), rules);
    }

    /**
     * Returns the role that the agent needs in addition for custom resources; empty = there are none.
     *
     * @param definitions names of their definitions, such as {@code externalsecrets.external-secrets.io}
     */
    public static String yaml(List<String> definitions) {
        return yaml(NAME + "-custom-resources", definitions);
    }

    static String yaml(String role, List<String> definitions) {
        List<Rule> rules = definitions.stream()
                .map(name -> name.split("\\.", 2))
                .map(parts -> Rule.forAnyName("Objects of applications.", List.of(parts[1]), List.of(parts[0]), WRITE))
                .toList();
        return rules.isEmpty() ? "" : addedRole(role, "Custom resources", rules);
    }

    /** Whether every agent has a right in all namespaces. */
    static boolean allows(String group, String resource, String verb) {
        return clusterRules().stream()
                .anyMatch(rule -> covers(rule.groups(), group)
                        && covers(rule.resources(), resource)
                        && covers(rule.verbs(), verb));
    }

    private static boolean covers(List<String> granted, String wanted) {
        return granted.contains(wanted) || granted.contains("*");
    }

    private static String addedRole(String role, String title, List<Rule> rules) {
        return """
            ---
            # %3$s.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: %5$s}
            rules:
            %4$s---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: %5$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %5$s}
            subjects:
            - {kind: ServiceAccount, name: %2$s, namespace: %1$s}
            """.formatted(NAMESPACE, NAME, title, text(rules), role);
    }

    /**
     * Returns the YAML for a ServiceAccount with its roles, bindings and token Secret.
     *
     * @param everywhere the rules of its ClusterRole
     * @param own the rules of its Role in {@link #NAMESPACE}
     */
    private static String account(String name, List<Rule> everywhere, List<Rule> own) {
        return """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: %2$s, namespace: %1$s}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: %2$s}
            rules:
            %3$s---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: %2$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %2$s}
            subjects:
            - {kind: ServiceAccount, name: %2$s, namespace: %1$s}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: %2$s, namespace: %1$s}
            rules:
            %4$s---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: %2$s, namespace: %1$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %2$s}
            subjects:
            - {kind: ServiceAccount, name: %2$s, namespace: %1$s}
            ---
            # A token that does not expire, for a process outside the cluster; inside, it is not needed.
            apiVersion: v1
            kind: Secret
            metadata:
              name: %2$s-token
              namespace: %1$s
              annotations: {kubernetes.io/service-account.name: %2$s}
            type: kubernetes.io/service-account-token
            """.formatted(NAMESPACE, name, text(everywhere), text(own));
    }

    private static String text(List<Rule> rules) {
        return rules.stream().map(Rule::text).collect(Collectors.joining());
    }

    private static List<Rule> namespaceRules() {
        return List.of(
                Rule.forAnyName(
                        "The agent's inventories, which keep it from acting on an outdated command.",
                        List.of(""),
                        List.of("configmaps"),
                        List.of("get", "list", "create", "update", "delete")),
                leaseRule());
    }

    /** Returns the rights to the agent's own quotas. RBAC can limit a creation to a name, as the agent creates by applying. */
    private static List<Rule> quotaRules() {
        List<String> kinds = List.of("limitranges", "resourcequotas");
        return List.of(
                new Rule(
                        "The two objects that enforce a tenant's quota, and no others of these kinds.",
                        List.of(""),
                        kinds,
                        List.of(QuotaPolicy.OBJECT_NAME),
                        List.of("get", "create", "patch", "delete")),
                Rule.forAnyName(
                        "The default requests of other LimitRanges, and quotas that are no longer wanted.",
                        List.of(""),
                        kinds,
                        List.of("list")),
                new Rule(
                        "This role owns the objects, so that they do not outlast an agent that can update them.",
                        List.of("rbac.authorization.k8s.io"),
                        List.of("clusterroles"),
                        List.of(QuotaPolicy.ROLE),
                        List.of("get")));
    }

    private static Rule leaseRule() {
        return Rule.forAnyName(
                "Leases through which the agent and the watchdog see that the other one runs.",
                List.of("coordination.k8s.io"),
                List.of("leases"),
                List.of("get", "create", "update"));
    }

    private static List<Rule> watchdogRules() {
        return List.of(
                Rule.forAnyName(
                        "Exclusive components are found by their label, and scaled to zero.",
                        List.of("apps"),
                        List.of("deployments", "statefulsets"),
                        List.of("list", "patch")),
                Rule.forAnyName(
                        "The same for integrations of Camel K.",
                        List.of("camel.apache.org"),
                        List.of("integrations", "pipes"),
                        List.of("list", "patch")));
    }

    private static List<Rule> clusterRules() {
        List<Rule> rules = new ArrayList<>();
        rules.add(Rule.forAnyName(
                "Namespaces of applications: made when absent, removed when the agent made them and they are empty.",
                List.of(""),
                List.of("namespaces"),
                List.of("get", "create", "delete")));
        rules.add(Rule.forAnyName(
                "To check that a namespace is empty before removing it. Without this rule, namespaces stay.",
                List.of("*"),
                List.of("*"),
                List.of("list")));
        rules.add(Rule.forAnyName(
                "Free capacity, and the health of pods.",
                List.of(""),
                List.of("nodes", "pods"),
                List.of("list", "watch")));
        rules.add(Rule.forAnyName(
                "An old pod that is not ready keeps the newest revision of its StatefulSet from starting, and is"
                        + " deleted.",
                List.of(""),
                List.of("pods"),
                List.of("get", "delete")));
        rules.add(Rule.forAnyName(
                "The progress of rollouts.",
                List.of("apps"),
                List.of("daemonsets", "deployments", "replicasets", "statefulsets"),
                List.of("list", "watch")));
        rules.add(Rule.forAnyName(
                "Whether volumes are bound.",
                List.of(""),
                List.of("persistentvolumeclaims"),
                List.of("list", "watch")));
        rules.add(Rule.forAnyName(
                "The storage classes in which the data of a moving component can get its claims.",
                List.of("storage.k8s.io"),
                List.of("storageclasses"),
                List.of("list")));
        rules.add(Rule.forAnyName(
                "Why pods fail: the messages of probes, volumes and controllers.",
                List.of(""),
                List.of("events"),
                List.of("list")));
        rules.add(
                Rule.forAnyName("The progress of Jobs.", List.of("batch"), List.of("jobs"), List.of("list", "watch")));
        rules.add(Rule.forAnyName(
                "A CronJob that moves here is told its last run, so that no run is doubled or skipped.",
                List.of("batch"),
                List.of("cronjobs/status"),
                List.of("patch")));
        rules.add(Rule.forAnyName(
                "Whether Camel K works here, to which registry it pushes, and what it has built.",
                List.of("camel.apache.org"),
                List.of("integrationkits", "integrationplatforms"),
                List.of("get", "list")));
        rules.add(Rule.forAnyName(
                "Why an integration has crashed, and what a Job that copies data reports, which only their logs say.",
                List.of(""),
                List.of("pods/log"),
                List.of("get")));
        rules.add(Rule.forAnyName(
                "To keep KEDA from scaling a new workload to zero until one pod has become stable.",
                List.of("keda.sh"),
                List.of("scaledobjects"),
                List.of("get", "patch")));
        pluralsByGroup()
                .forEach((group, plurals) -> rules.add(Rule.forAnyName(
                        "The objects of applications, which are put back when others change them.",
                        List.of(group),
                        List.copyOf(plurals),
                        WRITE)));
        Arrays.stream(LinkObjectKind.values())
                .filter(kind -> kind != LinkObjectKind.SERVICE)
                .collect(Collectors.groupingBy(
                        LinkObjectKind::group,
                        TreeMap::new,
                        Collectors.mapping(LinkObjectKind::resource, Collectors.toList())))
                .forEach((group, resources) -> rules.add(Rule.forAnyName(
                        "To remove what an earlier connectivity driver wrote.",
                        List.of(group),
                        resources,
                        List.of("get", "delete"))));
        rules.addAll(leaderElectionRules());
        return rules;
    }

    /**
     * Returns the rights that application pods need for leader election. The agent needs these rights too, because
     * Kubernetes lets it grant only rights that it has itself. Whoever installs the agent must add any other rights
     * that applications grant.
     */
    private static List<Rule> leaderElectionRules() {
        String why = "For Roles of applications, such as for leader election: an agent gives only what it has.";
        return List.of(
                Rule.forAnyName(
                        why,
                        List.of("coordination.k8s.io"),
                        List.of("leases"),
                        List.of("get", "list", "watch", "create", "update", "patch", "delete")),
                Rule.forAnyName(why, List.of(""), List.of("configmaps"), List.of("update")),
                Rule.forAnyName(why, List.of("", "events.k8s.io"), List.of("events"), List.of("create", "patch")));
    }

    private static Map<String, Set<String>> pluralsByGroup() {
        Map<String, Set<String>> plurals = new TreeMap<>();
        AllowedKind.all()
                .forEach(k ->
                        plurals.computeIfAbsent(k.group(), g -> new TreeSet<>()).add(k.plural()));
        return plurals;
    }
}
