package io.qonnect.client.changes.operation;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import java.util.ArrayList;
import java.util.List;

/**
 * What a version of an application would do if it were published now.
 *
 * @param replacements the objects that would be deleted and created again
 * @param unlinked the calls that cannot be routed between clusters
 */
public record VersionPreview(
        Wish wish, DryRunResult outlook, List<String> replacements, List<Warning> unlinked, List<Warning> warnings) {
    /** Makes the dry run for the result of {@link ApplicationOperation#predict}. Fails if Intake would refuse the version. */
    public static VersionPreview of(ChangeContext context, Plan<CheckedChange> predicted) {
        AdmissionResult admitted = ChangeRefusal.require(predicted.change().admitted());
        Wish wish = admitted.wish();
        ApplicationSpec spec = wish.wanted().orElseThrow();
        FederationView view = context.viewForDryRun();
        ApplicationChangeService service = new ApplicationChangeService(context);
        ServerDryRun.Result answer = service.preview(admitted);

        List<Warning> warnings = new ArrayList<>(PublishWarnings.ofDocument(spec));
        warnings.addAll(predicted.warnings());
        warnings.addAll(service.dataWarnings(admitted));
        warnings.addAll(IgnoredInput.ofApplication(spec, view));
        answer.uncheckedKinds().ifPresent(warnings::add);
        List<Warning> unlinked = view.visibility().showsAll()
                ? answer.unlinked()
                : UnroutedCallDetector.unlinkedInView(wish.application(), spec, view);
        return new VersionPreview(wish, answer.outlook(), answer.replacements(), unlinked, warnings);
    }
}
