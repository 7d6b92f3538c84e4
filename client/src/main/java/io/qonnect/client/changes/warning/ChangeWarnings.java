package io.qonnect.client.changes.warning;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.admission.change.SecretValue;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.SealedSpecComparison;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says what an admitted change deletes, disconnects and takes from other applications, and what has no effect. */
public final class ChangeWarnings {
    private ChangeWarnings() {}

    public static List<Warning> of(AdmissionResult admitted, FederationView view) {
        Wish wish = admitted.wish();
        ApplicationSpec spec = wish.spec();
        if (spec == null) {
            return wish.orphan() ? List.of() : PublishWarnings.ofDeletion(wish.application(), view.wishes());
        }
        List<Warning> warnings = new ArrayList<>(PublishWarnings.ofChange(wish.application(), spec, view.wishes()));
        for (Wish giver : admitted.givers()) {
            CurrentSpec.of(giver.application(), view.wishes())
                    .flatMap(before -> PublishWarnings.ofDestroyedClaims(ObjectDeletion.ofGiver(before, giver)))
                    .ifPresent(warnings::add);
        }
        warnings.addAll(ofHandovers(admitted));
        warnings.addAll(UnroutedCallDetector.unlinkedInView(wish.application(), spec, view));
        UnconnectedClusterWarning.of(spec, view.clusters().values()).ifPresent(warnings::add);
        warnings.addAll(IgnoredInput.ofApplication(spec, view));
        return warnings;
    }

    /**
     * Returns a warning for each application from which a change takes objects, and for each object that the taker's
     * pods need but leave behind.
     */
    public static List<Warning> ofHandovers(AdmissionResult admitted) {
        List<Warning> warnings = new ArrayList<>();
        Wish taker = admitted.wish();
        for (Wish giver : admitted.givers()) {
            List<String> objects = taker.transfersOrNone().from().entrySet().stream()
                    .filter(one -> one.getValue().equals(giver.application().name()))
                    .map(Map.Entry::getKey)
                    .toList();
            warnings.add((giver.deleted() ? WarningCode.APPLICATION_TAKEN : WarningCode.OBJECTS_TAKEN)
                    .of(DisplayFormatter.app(giver.application()), objects));
            giver.wanted()
                    .ifPresent(rest -> leftBehind(taker.wanted().orElseThrow(), rest)
                            .forEach(object -> warnings.add(WarningCode.OBJECT_STAYS_BEHIND.of(
                                    object, DisplayFormatter.app(giver.application())))));
        }
        return warnings;
    }

    private static List<String> leftBehind(ApplicationSpec taker, ApplicationSpec rest) {
        Set<String> left = CurrentVersion.objectsOf(rest);
        List<ComponentSpec> together = new ArrayList<>(taker.components());
        together.add(ComponentSpec.builder("", 0, Resources.ZERO)
                .manifests(rest.components().stream()
                        .flatMap(component -> component.manifests().stream())
                        .toList())
                .build());
        return SharedObjectFinder.resolve(together)
                .subList(0, taker.components().size())
                .stream()
                .flatMap(component -> component.shared().stream())
                .filter(left::contains)
                .distinct()
                .toList();
    }

    /** Returns the note for a diff or a dry run that cannot tell whether the values of Secrets change. */
    public static Optional<Warning> ofSealedValues(AdmissionResult admitted, FederationView view) {
        Wish wish = admitted.wish();
        return wish.wanted()
                .flatMap(next -> CurrentSpec.of(wish.application(), view.wishes())
                        .filter(current -> hasValues(current)
                                && hasValues(next)
                                && !SealedSpecComparison.isDecidable(current, next))
                        .map(current -> SealedSpecComparison.mayBeSame(current, next) && current.hasSameMetadata(next)
                                ? WarningCode.ONLY_SEALED_MAY_DIFFER.of()
                                : WarningCode.SEALED_NOT_COMPARED.of()));
    }

    private static boolean hasValues(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .anyMatch(manifest -> !SecretValue.allIn(manifest).isEmpty());
    }
}
