package io.qonnect.routes.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeadLoopTest {
    private final Mailbox mailbox = new Mailbox();

    /**
     * An error in the loop must be reported. Otherwise another thread would renew the lease forever, and no replica
     * would decide anything.
     */
    @Test
    void reportsErrorOfLoop() {
        OutOfMemoryError full = new OutOfMemoryError("of a test");
        LeadLoop loop = new LeadLoop(LeadCoreSettings.fast("qonnect", "lead-1"), mailbox, edges(full));
        List<Throwable> told = new ArrayList<>();
        mailbox.postInput(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        mailbox.postInput(new LeadInput.TermGranted(5, "term-a"));
        loop.runReportingErrors(told::add);
        assertThat(told).containsExactly(full);
    }

    private static LeadLoopAdapters edges(Error onAppend) {
        return new LeadLoopAdapters(
                new FailingLog(onAppend),
                new NoInputs(),
                (epoch, stayOut) -> {},
                new NoOutbox(),
                list -> {},
                write -> {},
                write -> {});
    }

    private record FailingLog(Error onAppend) implements LeadLoopAdapters.Log {
        @Override
        public void beginTerm(long epoch) {}

        @Override
        public void append(Decision decision, @Nullable String trace) {
            throw onAppend;
        }

        @Override
        public void endTerm() {}

        @Override
        public void requestLogOffsets(long folded) {}

        @Override
        public void trim(long before) {}
    }

    private static final class NoInputs implements LeadLoopAdapters.Inputs {
        @Override
        public void catchUp(long epoch) {}

        @Override
        public void readToEnd(long epoch, LeadInput.ReportsReadTo answer) {}

        @Override
        public void endTerm() {}
    }

    private static final class NoOutbox implements LeadLoopAdapters.Outbox {
        @Override
        public void event(Event event) {}

        @Override
        public void rescore(RescoreRequest rescore) {}
    }
}
