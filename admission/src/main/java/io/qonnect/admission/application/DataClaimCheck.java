package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses the claims of a component with {@code data} that a move could not copy, or that have other users. */
final class DataClaimCheck {
    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String NEW_VOLUME = "with data, each cluster must provision a new, empty volume for the PVC";
    private static final String ONE_USER = "a move stops one component, and takes all its PVCs along";

    private final ValueChecks checks;
    private final ApplicationSpec spec;
    private final ClaimUsage usage;

    DataClaimCheck(ValueChecks checks, ApplicationSpec spec) {
        this.checks = checks;
        this.spec = spec;
        this.usage = new ClaimUsage(spec);
    }

    void check(UnresolvedComponent draft, ComponentSpec component) {
        for (Manifest object : draft.manifests()) {
            if (object.kind() == ManifestKind.PersistentVolumeClaim) {
                checkClaim(object.at(), object.name(), component);
            } else if (object.kind() == ManifestKind.StatefulSet) {
                List<String> ids = ObjectIds.claimsOf(object.object());
                List<LocatedValue> templates = object.at()
                        .descendant("spec", "volumeClaimTemplates")
                        .map(LocatedValue::items)
                        .orElse(List.of());
                for (int i = 0; i < Math.min(ids.size(), templates.size()); i++) {
                    checkClaim(templates.get(i), ObjectIds.name(ids.get(i)), component);
                }
            }
            ClaimMountFinder.of(object.object()).stream()
                    .filter(claim -> usage.borrowed(component.name()).contains(usage.asListed(claim)))
                    .forEach(claim -> checkBorrowed(object, claim, component));
        }
        // after another problem, the claim may be among the objects that were refused
        if (checks.problems().isEmpty() && usage.listed(component.name()).isEmpty()) {
            refuse(
                    draft.at().field("data").orElse(draft.at()),
                    "is given, but " + component.name() + " has no PVC",
                    "data moves what is in a component's PersistentVolumeClaims and volumeClaimTemplates",
                    "Remove data, since such a component moves without it, or list its PVCs");
        }
    }

    private void checkClaim(LocatedValue claim, String name, ComponentSpec component) {
        checkVolume(claim);
        otherUser(name, component)
                .ifPresent(other -> refuse(
                        claim,
                        "is the PVC " + SafeText.plain(name) + ", which " + other + " lists or mounts too",
                        ONE_USER,
                        "Put what mounts it into " + component.name()
                                + ", where a backup CronJob moves with the data too, or give each a PVC of its own"));
        Stream.concat(Stream.of(name), spec.claims().keySet().stream().filter(named -> isInstance(named, name)))
                .filter(named -> !spec.pins(named))
                .findFirst()
                .ifPresent(named -> refuse(
                        claim,
                        "is the PVC " + SafeText.plain(named) + ", which spec.claims declares "
                                + spec.claimPolicy(named).orElseThrow(),
                        "all PVCs that a component with data lists move with it",
                        "Declare it Pinned there, or use an ephemeral volume for data that may be lost"));
    }

    private void checkVolume(LocatedValue claim) {
        claim.descendant("spec", "volumeMode")
                .filter(mode -> mode.value().asText().equals("Block"))
                .ifPresent(mode -> wrong(
                        mode,
                        "a move copies files, and no block devices",
                        "Write volumeMode: Filesystem, or remove data"));
        claim.descendant("spec", "accessModes")
                .filter(modes -> !modes.value().isEmpty()
                        && modes.value().valueStream().map(JsonNode::asText).allMatch("ReadOnlyMany"::equals))
                .ifPresent(modes -> refuse(
                        modes,
                        "has only ReadOnlyMany",
                        "a move writes the data into the PVC",
                        "Add ReadWriteOnce, or remove data"));
        claim.descendant("spec", "volumeName")
                .filter(volume -> !volume.value().asText().isEmpty())
                .ifPresent(volume -> wrong(volume, NEW_VOLUME, "Remove it, or remove data"));
        claim.descendant("spec", "selector")
                .ifPresent(selector ->
                        refuse(selector, "selects existing volumes", NEW_VOLUME, "Remove it, or remove data"));
        Stream.of(
                        claim.descendant("spec", "storageClassName"),
                        claim.descendant("metadata", "annotations", CLASS_ANNOTATION))
                .flatMap(Optional::stream)
                .filter(storageClass -> "".equals(storageClass.value().textValue()))
                .forEach(storageClass -> refuse(
                        storageClass,
                        "is empty, which asks for an existing volume",
                        NEW_VOLUME,
                        "Name a storage class, or remove it to get each cluster's default"));
        Stream.of("dataSource", "dataSourceRef")
                .flatMap(name -> claim.descendant("spec", name).stream())
                .forEach(source -> refuse(
                        source,
                        "is given in a component with data",
                        "after a move the PVC would be filled twice: from this source, and with the data",
                        "Remove it, or remove data"));
    }

    private void checkBorrowed(Manifest workload, String claim, ComponentSpec component) {
        String found = "is " + workload.id() + ", which mounts the PVC " + SafeText.plain(claim);
        String asListed = usage.asListed(claim);
        Optional<String> lister = others(component)
                .filter(other -> usage.listed(other).contains(asListed))
                .findFirst();
        if (lister.isPresent()) {
            refuse(
                    workload.at(),
                    found + " of " + lister.get(),
                    ONE_USER,
                    "List the PVC in " + component.name() + ", and mount it only there");
        } else if (spec.pins(claim)) {
            refuse(
                    workload.at(),
                    found + " that no component lists",
                    "a move copies only the PVCs that the component lists",
                    "List the PVC, with adopt: true if it exists already, or declare it SameEverywhere or Disposable under spec.claims");
        } else if (spec.claimPolicy(claim).orElseThrow() == ClaimPolicy.Disposable) {
            otherUser(claim, component)
                    .ifPresent(other -> refuse(
                            workload.at(),
                            found + " together with " + other,
                            "components that share a PVC stay in one cluster",
                            "Give each a PVC of its own"));
        }
    }

    private Optional<String> otherUser(String claim, ComponentSpec component) {
        return others(component)
                .filter(other -> Stream.concat(usage.listed(other).stream(), usage.borrowed(other).stream())
                        .anyMatch(theirs ->
                                theirs.equals(claim) || isInstance(theirs, claim) || isInstance(claim, theirs)))
                .findFirst();
    }

    private Stream<String> others(ComponentSpec component) {
        return spec.components().stream().map(ComponentSpec::name).filter(name -> !name.equals(component.name()));
    }

    /** Whether a claim is one of those that a template stands for, as {@code data-db-0} is for {@code data-db-*}. */
    private static boolean isInstance(String claim, String template) {
        return ObjectIds.namesClaim(ObjectIds.of("v1", "PersistentVolumeClaim", template), claim);
    }

    private void wrong(LocatedValue at, String why, String fix) {
        checks.add(at.wrong(ErrorCodes.CANNOT_MOVE_DATA, why, fix));
    }

    private void refuse(LocatedValue at, String found, String why, String fix) {
        checks.add(at.problem(ErrorCodes.CANNOT_MOVE_DATA, found, why, fix));
    }
}
