package io.qonnect.client.changes.operation;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.warning.ChangeWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;

/** An operation that gives an application a new version, or deletes it. Each passes Intake's checks before it is sent. */
public interface ApplicationOperation extends Operation<CheckedChange> {
    AppKey application();

    /** Runs the operation's own guards, and returns what it asks of Intake. */
    ApplicationChange change(ChangeContext context);

    /** Returns the warnings beyond those that every version has. */
    default List<Warning> warnings(ChangeContext context, AdmissionResult admitted) {
        return List.of();
    }

    /** Returns the warnings about the version that the operation has chosen. A preview has these too. */
    default List<Warning> warningsOfChoice() {
        return List.of();
    }

    /** Returns the progress of the operation, given that of its version. */
    default OperationProgress progress(FederationView view, OperationProgress ofVersion) {
        return ofVersion;
    }

    @Override
    default Right right() {
        return Right.change(application().namespace());
    }

    default Right previewRight() {
        return Right.view(application().namespace());
    }

    @Override
    default Plan<CheckedChange> plan(ChangeContext context) {
        ApplicationChangeService service = new ApplicationChangeService(context);
        List<Warning> warnings = new ArrayList<>();
        ApplicationChange change = ChangeRefusal.require(service.keepGeneratedValues(change(context), warnings::add));
        AdmissionResult admitted = ChangeRefusal.require(service.check(change.request()));
        warnings.addAll(0, warnings(context, admitted));
        warnings.addAll(0, warningsOfChoice());
        warnings.addAll(service.warnings(admitted));
        ApplicationChange sealed = ChangeRefusal.require(service.seal(change));
        return new Plan<>(new CheckedChange(sealed, admitted, context.access().now()), warnings);
    }

    /** Predicts Intake's verdict for a diff or a dry run, as if the application's owner made the change. The verdict may be a refusal. */
    default Plan<CheckedChange> predict(ChangeContext context) {
        context.access().require(previewRight());
        ApplicationChangeService service = new ApplicationChangeService(context);
        List<Warning> warnings = new ArrayList<>(warningsOfChoice());
        ApplicationChange change = ChangeRefusal.require(service.keepGeneratedValues(change(context), warnings::add));
        AdmissionResult admitted = service.checkAsOwner(change.request());
        if (!admitted.isRefused()) {
            warnings.addAll(ChangeWarnings.ofHandovers(admitted));
        }
        ChangeWarnings.ofSealedValues(admitted, context.applications()).ifPresent(warnings::add);
        return new Plan<>(new CheckedChange(change, admitted, context.access().now()), warnings);
    }

    /** Returns the change as {@link #submit} would send it, or the problem that sealing makes the change too large. */
    default ReadResult<ApplicationChange> seal(ChangeContext context) {
        return new ApplicationChangeService(context).seal(change(context));
    }

    /** Sends the operation's change without predicting Intake's verdict. That is for a hub, which reports the real verdict. */
    default SentChange submit(ChangeContext context, ApplicationChange change) {
        context.access().require(right());
        return new ApplicationChangeService(context).send(change);
    }

    @Override
    default RecordPosition write(ChangeContext context, CheckedChange checked) {
        RecordPosition at = context.write(Topics.SPECS, checked.change()::writeTo);
        context.access().settle(view -> checked.sent(at).verdict(view).outcome() != ChangeVerdict.Outcome.Waiting);
        return at;
    }
}
