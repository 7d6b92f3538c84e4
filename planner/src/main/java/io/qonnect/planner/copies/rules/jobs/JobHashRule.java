package io.qonnect.planner.copies.rules.jobs;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;

/** Records which Jobs each new command has. A later wish cannot tell, because the lead knows only the newest. */
public final class JobHashRule {
    private JobHashRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (copy.changed()
                    && copy.state().runs()
                    && copy.generation() == draft.input.wish().generation()) {
                copy.setJobs(CopyJobs.hashOfWantedJobs(draft, copy));
            }
        }
    }
}
