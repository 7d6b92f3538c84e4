package io.qonnect.client.analysis.doctor;

import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.changes.HeldDeletions;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.util.Map;
import java.util.TreeMap;

/** Reports the applications whose resources in a hub are gone, or wait to be deleted. */
final class HubChecks {
    private HubChecks() {}

    /** Returns the finding of each such application. */
    static Map<AppKey, Finding> of(DiagnosisInput snapshot) {
        Map<AppKey, Finding> findings = new TreeMap<>();
        for (AppKey key : HeldDeletions.of(snapshot.view())) {
            findings.put(
                    key,
                    Finding.warning(
                                    Area.applications,
                                    DisplayFormatter.app(key)
                                            + " is to be deleted, but its hub holds the deletion, because too many resources were deleted at once.",
                                    "To keep it, give its resource `deletionPolicy: Orphan`. Else `"
                                            + snapshot.commands().of("resume --deletions -n " + key.namespace()) + "`.",
                                    RunbookEntry.DELETION_HELD)
                            .withHarm(Harm.atRisk)
                            .withSubjects(Subject.of(key)));
        }
        snapshot.view().wishes().values().stream()
                .filter(OwnerRelease::isReleased)
                .forEach(wish -> {
                    String app = DisplayFormatter.app(wish.application());
                    findings.put(
                            wish.application(),
                            Finding.warning(
                                            Area.applications,
                                            app + " runs on without an owner: its Application resource in "
                                                    + wish.author() + " is gone.",
                                            "Create the resource again, publish the application to keep it, or `"
                                                    + snapshot.commands().of("delete app " + app) + "`.",
                                            RunbookEntry.RESOURCE_GONE)
                                    .withSubjects(Subject.of(wish.application())));
                });
        return findings;
    }
}
