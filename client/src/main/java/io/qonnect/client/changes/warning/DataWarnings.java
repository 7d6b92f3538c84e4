package io.qonnect.client.changes.warning;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.status.risk.DataMoveRisks;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Remarks on what a version means for data: on which data its components start, and whether that data can move. */
public final class DataWarnings {
    private DataWarnings() {}

    /** Whether a version can have claims, so that decisions and reports are worth reading. An operator may create claims for any custom resource. */
    public static boolean concern(ApplicationSpec spec) {
        return spec.components().stream()
                .anyMatch(component -> ObjectIds.listedBy(component).stream()
                                .anyMatch(id -> ObjectIds.isClaim(id) || ObjectIds.isCustom(id))
                        || component.manifests().stream()
                                .anyMatch(manifest ->
                                        !ClaimMountFinder.of(manifest).isEmpty()));
    }

    /** Whether a version adds claims to an application that has a past, so that its kept versions are worth reading. */
    public static boolean needKeptVersions(Wish version, FederationView view) {
        Wish newest = view.wishes().get(version.application());
        return newest != null
                && !newest.wanted()
                        .map(StaleStartFinder::claimsOf)
                        .orElse(Set.of())
                        .containsAll(StaleStartFinder.claimsOf(version.wanted().orElseThrow()));
    }

    /**
     * Returns the remarks on a version that is about to be published.
     *
     * @param givers the new versions of the applications from which it takes objects
     * @param keptVersions the application's versions so far, newest first
     * @param view has the applications, decisions and reports, as far as the user may read them
     */
    public static List<Warning> ofVersion(
            Wish version, List<Wish> givers, List<Wish> keptVersions, FederationView view) {
        AppKey application = version.application();
        ApplicationSpec spec = version.wanted().orElseThrow();
        List<Warning> remarks = new ArrayList<>(PublishWarnings.ofExpiringClaims(application, spec, view));
        StaleStartFinder starts = new StaleStartFinder(application, spec, view);
        List<Warning> warnings = new ArrayList<>(starts.ofUnmanagedClaims(keptVersions));
        CurrentSpec.of(application, view.wishes()).ifPresent(inForce -> {
            remarks.addAll(ofChange(inForce, spec));
            view.decisionState()
                    .decision(application)
                    .ifPresent(decision -> warnings.addAll(starts.ofChange(inForce, decision)));
        });

        Map<AppKey, Wish> afterwards = new TreeMap<>();
        TenantLimitPredictor.wishesOf(view, application.namespace())
                .forEach(wish -> afterwards.put(wish.application(), wish));
        givers.forEach(giver -> afterwards.put(giver.application(), giver));
        afterwards.put(application, version);
        DataMoveRisks risks = new DataMoveRisks(afterwards, view.decisionState().decisions(), view::report);
        spec.components().forEach(component -> warnings.addAll(risks.warnings(application, component)));
        warnings.addAll(risks.causedBy(application));

        remarks.addAll(warnings);
        return remarks;
    }

    /** Returns the warnings for a drain, on the components whose data is in the cluster. */
    public static List<Warning> ofDrain(FederationView view, String cluster) {
        DataMoveRisks risks = DataMoveRisks.in(view);
        List<Warning> warnings = new ArrayList<>();
        view.decisionState()
                .decisions()
                .forEach((application, decision) -> CurrentSpec.of(application, view.wishes()).stream()
                        .flatMap(spec -> spec.components().stream())
                        .filter(component -> cluster.equals(decision.homes().get(component.name())))
                        .flatMap(component -> risks.warnings(application, component).stream())
                        .forEach(warning -> warnings.add(warning.about(DisplayFormatter.app(application)))));
        return warnings;
    }

    /** Returns a remark for each component whose store the application does not provide. */
    static List<Warning> ofDocument(ApplicationSpec spec) {
        List<Warning> remarks = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            DataSpec data = component.data();
            if (data != null
                    && DataObjects.of(spec, component).stream()
                            .map(DataObjects::secretOf)
                            .noneMatch(Optional.of(data.store())::equals)) {
                remarks.add(WarningCode.STORE_UNLISTED.of(data.store(), component.name(), DataSpec.REQUIRED_KEYS));
            }
        }
        return remarks;
    }

    /** Returns a remark for each running component that gains or loses {@code data}. */
    static List<Warning> ofChange(ApplicationSpec before, ApplicationSpec after) {
        List<Warning> remarks = new ArrayList<>();
        for (ComponentSpec next : after.components()) {
            before.component(next.name()).ifPresent(current -> {
                if (current.data() == null && next.data() != null) {
                    remarks.add(WarningCode.DATA_ADDED.of(next.name()));
                } else if (current.data() != null && next.data() == null) {
                    remarks.add(WarningCode.DATA_REMOVED.of(next.name()));
                }
            });
        }
        return remarks;
    }
}
