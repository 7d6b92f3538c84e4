package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Rejects pod settings that the Pod Security profile "baseline" forbids, as the namespaces that agents create would. Rules of only some Kubernetes versions, such as the host of a probe, are left to the
 * cluster.
 */
public final class PodSecurityCheck {
    private static final List<String> CONTAINERS = List.of("containers", "initContainers");

    /** The capabilities that may be added. A container without a security context has all of them. */
    private static final Set<String> CAPABILITIES = Set.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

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
    private static final String PROFILE = "(Pod Security profile \"baseline\")";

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
        // in a user namespace, an unmasked /proc gives no rights outside the pod
        boolean ownUsers = pod.field("hostUsers")
                .filter(v -> v.value().isBoolean() && !v.value().asBoolean())
                .isPresent();
        checkContext(pod);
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

        container.field("capabilitiesAdd").ifPresent(this::checkCapabilities);

        refuseIf(container, List.of("seccompProfileType"), isNoneOf(CONFINED));
    }

    private void checkContainer(LocatedValue container, boolean ownUsers) {
        if (checks.problems().isFull()) {
            return;
        }
        checkContext(container);
        refuseIf(
                container,
                List.of("securityContext", "privileged"),
                v -> v.value().asBoolean());
        refuseIf(container, List.of("hostCgroupNamespace"), v -> v.value().asBoolean());
        at(container, List.of("securityContext", "capabilities", "add")).ifPresent(this::checkCapabilities);
        if (!ownUsers) {
            refuseIf(container, List.of("securityContext", "procMount"), isNoneOf(Set.of("Default")));
        }
        container
                .field("ports")
                .ifPresent(ports -> ports.items()
                        .forEach(port -> refuseIf(
                                port, List.of("hostPort"), v -> v.value().asInt(1) != 0)));
    }

    private void checkCapabilities(LocatedValue added) {
        added.items().forEach(capability -> refuseIf(capability, List.of(), isNoneOf(CAPABILITIES)));
    }

    /** Checks the {@code securityContext} fields that both pods and containers have. */
    private void checkContext(LocatedValue at) {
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
