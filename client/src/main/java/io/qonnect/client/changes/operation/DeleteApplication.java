package io.qonnect.client.changes.operation;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes an application.
 *
 * @param orphan whether its objects are left running
 */
public record DeleteApplication(AppKey application, boolean orphan) implements ApplicationOperation {
    /** Returns what the guards of a deletion read; empty = the user may only write. */
    public static Optional<FederationView> view(ChangeContext context) {
        return context.viewIfAllowed(
                ViewTopic.Applications, ViewTopic.Clusters, ViewTopic.Profiles, ViewTopic.Decisions);
    }

    /** Prepares several deletions, so that none is sent unless all pass. A failure names every unknown application. */
    public static Map<DeleteApplication, Plan<CheckedChange>> prepareAll(
            ChangeContext context, List<DeleteApplication> deletions) {
        Map<DeleteApplication, Plan<CheckedChange>> plans = new LinkedHashMap<>();
        List<String> unknown = new ArrayList<>();
        for (DeleteApplication deletion : deletions) {
            try {
                plans.put(deletion, deletion.prepare(context));
            } catch (RequestFailed failed) {
                if (failed.kind() != RequestFailed.Kind.NotFound) {
                    throw failed;
                }
                unknown.addAll(failed.sentences());
            }
        }
        if (!unknown.isEmpty()) {
            throw RequestFailed.notAccepted(unknown);
        }
        return plans;
    }

    /** Refuses an unknown application, which Intake would only ignore. A deletion may be repeated while the lead knows of it. */
    @Override
    public Plan<CheckedChange> plan(ChangeContext context) {
        Optional<FederationView> view = view(context);
        if (view.isPresent() && view.get().decisionState().decision(application).isEmpty()) {
            context.newest(application);
        }
        return ApplicationOperation.super.plan(context);
    }

    @Override
    public ApplicationChange change(ChangeContext context) {
        if (orphan) {
            requireObjectsStay(
                    view(context)
                            .orElseThrow(
                                    () -> RequestFailed.notAccepted(
                                            "--orphan needs a Kafka user that may read, to check that the lead knows of it. Nothing was deleted.")));
        }
        return ApplicationChange.deleting(application, orphan, context.headers());
    }

    @Override
    public List<Warning> warnings(ChangeContext context, AdmissionResult admitted) {
        return view(context).isEmpty() ? List.of(WarningCode.DELETIONS_UNKNOWN.of("is deleted")) : List.of();
    }

    private void requireObjectsStay(FederationView view) {
        String name = DisplayFormatter.app(application);
        Wish wish = view.wishes().get(application);
        if (wish != null && wish.deleted()) {
            throw RequestFailed.notAccepted(name + " is deleted already, so --orphan comes too late.");
        }
        Decision decision = view.decisionState().decision(application).orElse(null);
        if (decision != null && isOfOlderLead(decision)) {
            throw RequestFailed.notAccepted(
                    "The lead that decided on " + name
                            + " does not know --orphan, and would delete its objects. Upgrade all leads first. Nothing was deleted.");
        }
    }

    /**
     * Returns whether a decision was written by a QONNECT release that does not support {@code --orphan}. Such a
     * decision places components or keeps their data, but does not list their Kubernetes objects.
     */
    private static boolean isOfOlderLead(Decision decision) {
        return decision.objects().isEmpty()
                && !(decision.copies().isEmpty() && decision.kept().isEmpty());
    }
}
