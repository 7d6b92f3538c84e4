package io.qonnect.planner.output;

import io.qonnect.planner.lead.LeadInput;

/**
 * Passes to {@link LinkReconciler} the inputs that affect the routing of calls between clusters. Decisions reach it
 * separately, through {@link LinkReconciler#onDecision}.
 */
public final class LinkInputForwarder {
    private LinkInputForwarder() {}

    public static void forward(LeadInput input, LinkReconciler links) {
        switch (input) {
            case LeadInput.WishRead read -> links.onWish(read.wish());
            case LeadInput.BaselineRead read -> links.onBaseline(read.application(), read.baseline());
            case LeadInput.RegistrationRead read -> links.onRegistration(read.cluster(), read.registration());
            case LeadInput.ReportRead read -> links.report(read.cluster(), read.report());
            case LeadInput.LinksForgotten read -> links.onForgotten(read.cluster(), read.application());
            case LeadInput.ReportsCaughtUp caught -> links.onCaughtUp(caught.cluster());
            case LeadInput.TermGranted _ -> links.startTerm();
            default -> {}
        }
    }
}
