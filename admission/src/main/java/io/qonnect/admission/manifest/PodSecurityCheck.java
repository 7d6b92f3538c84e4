package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Rejects pod settings that the Pod Security profile "restricted" forbids. Fields that the profile merely requires,
 * such as {@code runAsNonRoot: true}, may be missing. In namespaces created by agents, the cluster itself enforces the
 * profile "baseline" for all pods. Rules of only some Kubernetes versions, such as the host of a probe, are left to the
 * cluster.
 */
public final class PodSecurityCheck {
    private static final List<String> CONTAINERS = List.of("containers", "initContainers");

    /** The only capability that "restricted" allows: listening on ports below 1024. */
    private static final String BIND = "NET_BIND_SERVICE";

    /** Kernel settings that are namespaced per pod and safe to change. */
    private static final Set<String> SAFE_SYSCTLS = Set.of(
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ping_group_range",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_notsent_lowat",
            "net.ipv4.tcp_rmem",
            "net.ipv4.tcp_slow_start_after_idle",
            "net.ipv4.tcp_syncookies",
            "net.ipv4.tcp_wmem");

    private static final Set<String> SELINUX_TYPES =
            Set.of("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t");

    /** The allowed profile types of seccomp and AppArmor. */
    private static final Set<String> CONFINED = Set.of("RuntimeDefault", "Localhost");

    private static final String SANDBOX = "pods of an application may not reach out of their sandbox ";
    private static final String PROFILE = "(Pod Security profile \"restricted\")";

    private final ValueChecks checks;

    public PodSecurityCheck(ValueChecks checks) {
        this.checks = checks;
    }

    /** Checks the spec of a pod template. */
    public void check(LocatedValue pod) {
        if (checks.problems().isFull()) {
            return;
        }
        for (String field : List.of("hostNetwork", "hostPID", "hostIPC")) {
            refuseIf(pod, List.of(field), v -> v.value().asBoolean());
        }
        pod.field("ephemeralContainers")
                .filter(v -> !v.value().isEmpty())
                .ifPresent(v -> refuse(v, "(Kubernetes takes ephemeral containers for running pods only)"));
        at(pod, List.of("securityContext", "sysctls"))
                .ifPresent(
                        sysctls -> sysctls.items().forEach(s -> refuseIf(s, List.of("name"), isNoneOf(SAFE_SYSCTLS))));
        // in a user namespace, root has no rights outside the pod
        boolean ownUsers = pod.field("hostUsers")
                .filter(v -> v.value().isBoolean() && !v.value().asBoolean())
                .isPresent();
        checkContext(pod, ownUsers);
        pod.field("volumes")
                .ifPresent(volumes -> volumes.items().forEach(v -> refuseIf(v, List.of("hostPath"), p -> true)));
        for (String list : CONTAINERS) {
            pod.field(list).ifPresent(all -> all.items().forEach(container -> checkContainer(container, ownUsers)));
        }
    }

    /**
     * Checks the Camel K trait {@code container} or {@code security-context}. These traits have the settings of a
     * Kubernetes security context, partly under different names.
     */
    public void checkTrait(LocatedValue container) {
        refuseIf(container, List.of("allowPrivilegeEscalation"), v -> v.value().asBoolean());
        container.field("capabilitiesAdd").ifPresent(this::checkCapabilities);
        refuseIf(container, List.of("runAsUser"), v -> v.value().asInt(1) == 0);
        refuseIf(container, List.of("seccompProfileType"), isNoneOf(CONFINED));
    }

    private void checkContainer(LocatedValue container, boolean ownUsers) {
        if (checks.problems().isFull()) {
            return;
        }
        checkContext(container, ownUsers);
        for (String field : List.of("privileged", "allowPrivilegeEscalation")) {
            refuseIf(
                    container, List.of("securityContext", field), v -> v.value().asBoolean());
        }
        refuseIf(container, List.of("hostCgroupNamespace"), v -> v.value().asBoolean());
        at(container, List.of("securityContext", "capabilities", "add")).ifPresent(this::checkCapabilities);
        refuseIf(container, List.of("securityContext", "procMount"), isNoneOf(Set.of("Default")));
        container
                .field("ports")
                .ifPresent(ports -> ports.items()
                        .forEach(port -> refuseIf(
                                port, List.of("hostPort"), v -> v.value().asInt(1) != 0)));
    }

    private void checkCapabilities(LocatedValue added) {
        added.items().forEach(capability -> refuseIf(capability, List.of(), isNoneOf(Set.of(BIND))));
    }

    /**
     * Checks the {@code securityContext} fields that both pods and containers have. {@code ownUsers} means that the pod
     * has its own user namespace ({@code hostUsers: false}), in which running as root is allowed.
     */
    private void checkContext(LocatedValue at, boolean ownUsers) {
        refuseIf(
                at,
                List.of("securityContext", "runAsUser"),
                v -> !ownUsers && v.value().asInt(1) == 0);
        for (String profile : List.of("seccompProfile", "appArmorProfile")) {
            refuseIf(at, List.of("securityContext", profile, "type"), isNoneOf(CONFINED));
        }
        refuseIf(
                at,
                List.of("securityContext", "windowsOptions", "hostProcess"),
                v -> v.value().asBoolean());
        refuseIf(at, List.of("securityContext", "seLinuxOptions", "type"), isNoneOf(SELINUX_TYPES));
        for (String field : List.of("user", "role")) {
            refuseIf(at, List.of("securityContext", "seLinuxOptions", field), isNoneOf(Set.of("")));
        }
    }

    private static Predicate<LocatedValue> isNoneOf(Set<String> allowed) {
        return at -> !allowed.contains(at.value().asText());
    }

    private static Optional<LocatedValue> at(LocatedValue from, List<String> steps) {
        Optional<LocatedValue> at = Optional.of(from);
        for (String step : steps) {
            at = at.flatMap(v -> v.field(step));
        }
        return at;
    }

    private void refuseIf(LocatedValue from, List<String> steps, Predicate<LocatedValue> bad) {
        at(from, steps).filter(bad).ifPresent(v -> refuse(v, PROFILE));
    }

    private void refuse(LocatedValue at, String rule) {
        checks.add(at.wrong(ErrorCodes.POD_SECURITY, SANDBOX + rule, "Remove it"));
    }
}
