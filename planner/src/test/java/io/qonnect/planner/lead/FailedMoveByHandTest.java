package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.report.CopyCondition;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Moves db by hand from a to b, where its pods do not start. Until somebody resumes the application, db must say why it is not in b. */
class FailedMoveByHandTest {
    private final DataLead db = new DataLead();
    private final DocumentLead shop = db.shop;

    @BeforeEach
    void goThereAndBack() {
        shop.lead.cluster("c");
        db.supportsData("c");
        db.serve();
        shop.publish(DataLead.database("").withMovesByHand(Map.of("db", "b")), "db b=0.9 c=0.5 a=0.1");
        db.runs("db", "a", 1);
        db.advanceTo(Transfer.Step.Start);
        db.finishes("a", 0);
        db.says("db", "b", CopyCondition.Progressing, "CrashLoopBackOff", DataLead.current(2, DataLead.BYTES, null));
        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        db.finishes("b", 0);
        db.finishes("a", 0);
        db.runs("db", "a", 3);
        db.cleansUp("b");
    }

    @Test
    void waitsForAResumeAfterAMoveToAnotherCluster() {
        db.drain("a");
        shop.lead.pass(shop.lead.blip().plusSeconds(1));
        db.advanceTo(Transfer.Step.Start);
        db.runs("db", "c", 4);
        db.cleansUp("a");

        assertWaitsForResume();
    }

    @Test
    void waitsForAResumeUnderTheNextLead() {
        shop.replaceLead();

        assertWaitsForResume();
    }

    @Test
    void waitsForAResumeAfterTheTimeOfARetry() {
        shop.lead.pass(shop.lead.blip().multipliedBy(3));

        assertWaitsForResume();
    }

    private void assertWaitsForResume() {
        assertThat(db.status().transfer()).isNull();
        assertThat(shop.pending("db")).contains("by hand", "resume");

        db.resume();

        assertThat(db.move().destination()).isEqualTo("b");
    }
}
