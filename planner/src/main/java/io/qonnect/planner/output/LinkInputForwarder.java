package io.qonnect.planner.output;

import io.qonnect.planner.lead.LeadInput;

/**
 * Passes to {@link LinkReconciler} the inputs that affect the routing of calls between clusters. Decisions reach it
 * separately, through {@link LinkReconciler#decision}.
 */
public final class LinkInputForwarder {
    private LinkInputForwarder() {}

    public static void forward(LeadInput input, LinkReconciler links) {
        if (input instanceof LeadInput.WishRead read) {
            links.onWish(read.wish());
        } else if (input instanceof LeadInput.BaselineRead read) {
            links.onBaseline(read.application(), read.baseline());
        } else if (input instanceof LeadInput.RegistrationRead read) {
            links.onRegistration(read.cluster(), read.registration());
        } else if (input instanceof LeadInput.ReportRead read) {
            links.report(read.cluster(), read.report());
        } else if (input instanceof LeadInput.LinksForgotten read) {
            links.onForgotten(read.cluster(), read.application());
        } else if (input instanceof LeadInput.ReportsCaughtUp caught) {
            links.onCaughtUp(caught.cluster());
        } else if (input instanceof LeadInput.TermGranted) {
            links.startTerm();
        }
    }
}
