package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses what cannot be safe together with {@code data}. An application without that field is not looked at. */
final class DataCheck {
    /** The API groups whose kinds only configure traffic, certificates or the size of other objects' pods. */
    private static final Set<String> HARMLESS_GROUPS = Set.of(
            "autoscaling.k8s.io",
            "bitnami.com",
            "cert-manager.io",
            "external-secrets.io",
            "gateway.networking.k8s.io",
            "networking.istio.io",
            "route.openshift.io",
            "security.istio.io",
            "traefik.io");

    /** The kinds of other groups that are known to create no claims, and no pods that could mount one. */
    private static final Set<String> HARMLESS_KINDS = Set.of(
            "CiliumNetworkPolicy.cilium.io",
            "Kamelet.camel.apache.org",
            "PodMonitor.monitoring.coreos.com",
            "Probe.monitoring.coreos.com",
            "PrometheusRule.monitoring.coreos.com",
            "ScaledObject.keda.sh",
            "ServiceMonitor.monitoring.coreos.com",
            "TriggerAuthentication.keda.sh");

    /** Matches the pointers to a container's list of variables, and to everything that holds such a list. */
    private static final Pattern HOLDS_VARIABLES =
            Pattern.compile("/spec(/template(/spec(/(initContainers|containers)(/[^/]+(/env)?)?)?)?)?");

    private static final Pattern IN_VARIABLE =
            Pattern.compile("/spec/template/spec/(initContainers|containers)/[^/]+/env/[^/]+");

    private static final String JOB_TEMPLATE = "/spec/jobTemplate";

    private final ValueChecks checks;
    private final List<UnresolvedComponent> drafts;
    private final ApplicationSpec spec;

    DataCheck(ValueChecks checks, List<UnresolvedComponent> drafts, ApplicationSpec spec) {
        this.checks = checks;
        this.drafts = drafts;
        this.spec = spec;
    }

    void check() {
        List<UnresolvedComponent> withData =
                drafts.stream().filter(draft -> draft.data().isPresent()).toList();
        if (withData.isEmpty()) {
            return;
        }
        drafts.forEach(draft -> draft.manifests().forEach(this::checkName));
        DataClaimCheck claims = new DataClaimCheck(checks, spec);
        DataStoreCheck stores = new DataStoreCheck(checks, drafts, spec);
        for (UnresolvedComponent draft : withData) {
            draft.name().flatMap(spec::component).ifPresent(component -> {
                // a move waits for hooks, and leaves none behind
                draft.manifests().stream()
                        .filter(object -> !component.hookJobs().contains(object.object()))
                        .forEach(object -> checkObject(draft, object));
                checkSpread(draft);
                claims.check(draft, component);
                stores.check(draft, component);
                checkHasPods(draft, component);
            });
        }
    }

    private void checkName(Manifest object) {
        if (object.name().startsWith(DataPermit.PREFIX) || object.name().startsWith(DataPermit.MOVER_PREFIX)) {
            refuse(
                    object.at(),
                    "is " + object.id(),
                    "in an application with data, the names " + DataPermit.PREFIX + "* and " + DataPermit.MOVER_PREFIX
                            + "* are those of the objects that guard and copy the data",
                    "Remove or rename it");
        }
    }

    private void checkSpread(UnresolvedComponent draft) {
        draft.at()
                .field("spread")
                .ifPresent(spread -> refuse(
                        spread,
                        "is given with data",
                        "data that moves is in one cluster at a time, so that it never has two writers",
                        "Remove one of the two"));
    }

    private void checkHasPods(UnresolvedComponent draft, ComponentSpec component) {
        // after another problem, the workload may be among the objects that were refused
        if (checks.problems().isEmpty()
                && draft.manifests().stream().noneMatch(object -> object.kind().hasReplicas())) {
            refuse(
                    draft.at().field("data").orElse(draft.at()),
                    "is given, but " + component.name() + " has no Deployment or StatefulSet",
                    "data moves together with the pods that use it",
                    "List the PVCs in the component whose pods mount them, and write data there");
        }
    }

    private void checkObject(UnresolvedComponent draft, Manifest object) {
        ManifestKind kind = object.kind();
        if (kind.movesWithData()) {
            checkVariable(object);
            checkIgnoredFields(draft, object);
        } else if (kind.hasTemplate() || kind.isIntegration()) {
            refuse(
                    object.at(),
                    "is " + object.id() + ", in a component with data",
                    "a move stops and guards only the pods of Deployments, StatefulSets and CronJobs",
                    "Put it into another component, where it must not mount these PVCs, or do its work in an init container or a CronJob");
        } else if (kind.isThirdParty() && !isHarmless(object)) {
            refuse(
                    object.at(),
                    "is " + object.id() + ", in a component with data",
                    "its operator may create PVCs or pods, which a move would neither copy nor stop",
                    "Put it into another component. Move an operator's database with the tools of that operator");
        }
    }

    private static boolean isHarmless(Manifest object) {
        return HARMLESS_KINDS.contains(object.kindName())
                || HARMLESS_GROUPS.contains(
                        ManifestKind.group(object.object().path("apiVersion").asText()));
    }

    private void checkVariable(Manifest workload) {
        if (DataPermit.isRequiredBy(workload.object())) {
            refuse(
                    workload.at(),
                    "is " + workload.id() + ", which sets the variable " + DataPermit.VARIABLE,
                    "QONNECT adds that variable itself, so that pods start only on current data",
                    "Remove the variable");
        }
    }

    private void checkIgnoredFields(UnresolvedComponent draft, Manifest workload) {
        draft.at().field("ignoreDifferences").stream()
                .flatMap(list -> list.items().stream())
                .filter(entry -> names(entry, workload))
                .flatMap(entry -> entry.field("jsonPointers").stream())
                .flatMap(pointers -> pointers.items().stream())
                .filter(pointer -> reachesPermit(pointer.value().asText(), workload))
                .forEach(pointer -> checks.add(pointer.wrong(
                        ErrorCodes.CANNOT_MOVE_DATA,
                        "with data, each container of " + workload.id() + " must get the variable "
                                + DataPermit.VARIABLE + ", without which pods could start on old data",
                        "Name a single field, such as a container's image or a variable that the manifest has")));
    }

    private static boolean names(LocatedValue entry, Manifest workload) {
        return entry.value().path("kind").asText().equals(workload.kindName())
                && entry.value().path("name").asText(workload.name()).equals(workload.name());
    }

    /** Whether a pointer covers the permit's variable, which stands behind the variables of the manifest. */
    private static boolean reachesPermit(String pointer, Manifest workload) {
        if (workload.kind() == ManifestKind.CronJob && pointer.startsWith(JOB_TEMPLATE)) {
            return pointer.equals(JOB_TEMPLATE)
                    || reachesPermit(
                            pointer.substring(JOB_TEMPLATE.length()),
                            workload.object().at(JOB_TEMPLATE));
        }
        return reachesPermit(pointer, workload.object());
    }

    private static boolean reachesPermit(String pointer, JsonNode workload) {
        Matcher variable = IN_VARIABLE.matcher(pointer);
        return HOLDS_VARIABLES.matcher(pointer).matches()
                || (variable.lookingAt() && workload.at(variable.group()).isMissingNode());
    }

    private void refuse(LocatedValue at, String found, String why, String fix) {
        checks.add(at.problem(ErrorCodes.CANNOT_MOVE_DATA, found, why, fix));
    }
}
