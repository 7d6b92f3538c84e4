package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a RoleBinding grants rights only to service accounts of the application's namespace. The rules of a Role
 * are checked by the API server, which lets an agent grant only rights that it has itself.
 */
public final class RoleBindingCheck {
    private static final Set<String> ROLES = Set.of("Role", "ClusterRole");

    private final ValueChecks checks;
    private final Optional<String> namespace;

    public RoleBindingCheck(ValueChecks checks, Optional<String> namespace) {
        this.checks = checks;
        this.namespace = namespace;
    }

    public void check(Manifest object) {
        if (object.kind() != ManifestKind.RoleBinding) {
            return;
        }
        object.at()
                .field("roleRef")
                .flatMap(role -> role.field("kind"))
                .filter(kind -> !ROLES.contains(kind.value().asText()))
                .ifPresent(kind ->
                        checks.add(kind.wrong(ErrorCodes.VALUE, "it must be Role or ClusterRole", "Write kind: Role")));
        object.at().field("subjects").map(LocatedValue::items).orElse(List.of()).forEach(this::checkSubject);
    }

    private void checkSubject(LocatedValue subject) {
        subject.field("kind")
                .filter(kind -> !kind.value().asText().equals("ServiceAccount"))
                .ifPresent(kind -> checks.add(kind.wrong(
                        ErrorCodes.SUBJECT,
                        "an application gives rights to service accounts of its own namespace alone",
                        "Name a ServiceAccount, or have the operators of the cluster bind others")));
        subject.field("namespace")
                .filter(at -> namespace.isPresent() && !at.value().asText().equals(namespace.get()))
                .ifPresent(at -> checks.add(at.wrong(
                        ErrorCodes.FOREIGN_NAMESPACE,
                        "an application gives rights to service accounts of its own namespace alone, \""
                                + namespace.get() + "\"",
                        "Remove it")));
    }
}
