package io.qonnect.admission.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.Texts;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ReadResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleBindingCheckTest {
    private static final String ROLE = """
            - apiVersion: v1
              kind: ServiceAccount
              metadata: {name: robot}
            - apiVersion: rbac.authorization.k8s.io/v1
              kind: RoleBinding
              metadata: {name: robot}
              roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: robot}
              subjects: [{kind: ServiceAccount, name: robot}]
            - apiVersion: rbac.authorization.k8s.io/v1
              kind: Role
              metadata: {name: robot}
              rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}]
        """;

    private static ReadResult<Application> read(String was, String is) {
        assertThat(ROLE).contains(was);
        String text = Texts.minimal().replace("    #manifest", ROLE.replace(was, is));
        return ApplicationReader.read(Texts.bytes(text));
    }

    /**
     * A RoleBinding must be applied after its Role, because the API server rejects the binding while the Role does not
     * exist.
     */
    @Test
    void areTakenAndAppliedAfterTheAccountAndTheRole() {
        assertThat(read("Role", "Role").orElseThrow().spec().components().get(0).manifests())
                .extracting(object -> object.path("kind").asText())
                .containsExactly("ServiceAccount", "Role", "RoleBinding", "Deployment");
    }

    @Test
    void mayNameAClusterRoleAndTheirOwnNamespace() {
        assertThat(read("kind: Role, name: robot", "kind: ClusterRole, name: view")
                        .isOk())
                .isTrue();
        assertThat(read("name: robot}]", "name: robot, namespace: mini}]").isOk())
                .isTrue();
    }

    @Test
    void mayHaveColonsInTheirNames() {
        assertThat(read("name: robot", "name: 'robot:leader'").sentences())
                .singleElement()
                .as("only the name of the ServiceAccount is refused")
                .asString()
                .contains("metadata.name is \"robot:leader\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: ServiceAccount, name: robot | kind: User, name: jane | SUBJECT | subjects[0].kind is"
                        + " \"User\"; an application gives rights to service accounts of its own namespace alone",
                "kind: ServiceAccount, name: robot | kind: Group, name: 'system:serviceaccounts' | SUBJECT |"
                        + " subjects[0].kind is \"Group\"",
                "name: robot}] | name: robot, namespace: kube-system}] | FOREIGN_NAMESPACE | of its own namespace"
                        + " alone, \"mini\"",
                "kind: Role, name: robot | kind: Rolle, name: robot | VALUE | roleRef.kind is \"Rolle\"; it"
                        + " must be Role or ClusterRole"
            })
    void giveNobodyElseRights(String was, String is, String code, String sentence) {
        assertThat(read(was, is).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(code);
            assertThat(problem.sentence()).contains(sentence);
        });
    }
}
