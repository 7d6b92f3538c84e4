package io.qonnect.admission.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.Texts;
import io.qonnect.kb.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodSecurityCheckTest {
    private static final String CONTAINER = "initContainers: [{name: i, securityContext: {%s}}]";

    /**
     * Each of these settings must be accepted, because the profile "baseline" allows it.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "securityContext: {sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: '0'}]}",
                "securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'}]}",
                "securityContext: {sysctls: [{name: net.ipv4.tcp_keepalive_time, value: '60'}]}",
                "securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: '4096 87380 6291456'}]}",
                "securityContext: {sysctls: []}",
                "securityContext: {runAsUser: 1000, runAsGroup: 0, fsGroup: 0, supplementalGroups: [0]}",
                "securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}",
                "securityContext: {appArmorProfile: {type: RuntimeDefault}}",
                "securityContext: {seLinuxOptions: {type: container_t, level: 's0:c1,c2'}}",
                "securityContext: {windowsOptions: {runAsUserName: ContainerUser, hostProcess: false}}",
                "os: {name: windows}",
                "hostNetwork: false",
                "hostUsers: false",
                "ephemeralContainers: []",
                "volumes: [{name: v, csi: {driver: d}}, {name: i, image: {reference: r}}]"
            })
    void takesPodsThatAskForNoMoreThanTheProfileAllows(String pod) {
        assertThat(problems(pod)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}",
                "capabilities: {drop: [ALL], add: []}",
                "capabilities: {drop: [all], add: [CHOWN, SETUID, SETGID]}",
                "runAsUser: 0",
                "allowPrivilegeEscalation: true",
                "allowPrivilegeEscalation: false",
                "privileged: false",
                "procMount: Default",
                "runAsNonRoot: true, runAsUser: 10001",
                "seccompProfile: {type: RuntimeDefault}"
            })
    void takesSuchContainers(String context) {
        assertThat(problems(CONTAINER.formatted(context))).isEmpty();
    }

    @Test
    void procMayBeUnmaskedOnlyWhereThePodHasUsersOfItsOwn() {
        String container = CONTAINER.formatted("procMount: Unmasked");
        assertThat(problems("hostUsers: false\n            " + container)).isEmpty();
        assertThat(problems(container)).hasSize(1);
    }

    /**
     * Each of these settings must be refused by name. Every version of Pod Security admission rejects them, so no pod
     * would ever be created.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "capabilities: {add: [NET_BIND_SERVICE, NET_ADMIN]} | .capabilities.add[1] is \"NET_ADMIN\"",
                "capabilities: {add: [NET_RAW]} | .capabilities.add[0] is \"NET_RAW\"",
                "seLinuxOptions: {type: spc_t} | .seLinuxOptions.type is \"spc_t\"",
                "seLinuxOptions: {user: system_u} | .seLinuxOptions.user is \"system_u\"",
                "seLinuxOptions: {role: sysadm_r} | .seLinuxOptions.role is \"sysadm_r\"",
                "appArmorProfile: {type: Unconfined} | .appArmorProfile.type is \"Unconfined\""
            })
    void namesWhatIsRefused(String context, String found) {
        assertThat(problems(CONTAINER.formatted(context)))
                .singleElement()
                .satisfies(p -> assertThat(p.sentence())
                        .contains(found, "sandbox (Pod Security profile \"baseline\"). Remove it"));
    }

    @Test
    void namesTheSysctlThatIsNotSafe() {
        assertThat(problems("securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'},"
                        + " {name: net.core.somaxconn, value: '1024'}]}"))
                .singleElement()
                .satisfies(p ->
                        assertThat(p.sentence()).contains("securityContext.sysctls[1].name is \"net.core.somaxconn\""));
    }

    /**
     * Ephemeral containers must be refused with a reason of their own: the Pod Security profile allows them, but the
     * API server rejects them in a pod template.
     */
    @Test
    void refusesEphemeralContainersWithOwnReason() {
        assertThat(problems("ephemeralContainers: [{name: e}]"))
                .singleElement()
                .satisfies(p -> assertThat(p.sentence())
                        .contains("for running pods only")
                        .doesNotContain("profile"));
    }

    @Test
    void anIntegrationMayBindItsPort() {
        String text = """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: feed}
                spec:
                  components:
                  - name: feed
                    manifests:
                    - apiVersion: camel.apache.org/v1
                      kind: Integration
                      metadata: {name: feed}
                      spec: {traits: {container: {capabilitiesAdd: [%s]}}}
                """;
        assertThat(read(text.formatted("NET_BIND_SERVICE"))).isEmpty();
        assertThat(read(text.formatted("NET_RAW"))).hasSize(1);
    }

    private static List<Problem> problems(String pod) {
        return read(Texts.minimal().replace("#pod", pod));
    }

    private static List<Problem> read(String text) {
        return ApplicationReader.read(text.getBytes(StandardCharsets.UTF_8)).problems();
    }
}
