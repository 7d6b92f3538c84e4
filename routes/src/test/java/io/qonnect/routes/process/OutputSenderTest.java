package io.qonnect.routes.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.lead.ShopWishes;
import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.planner.output.LinkReconciler;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.planner.output.QuotaPolicyReconciler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests sending while the command topic of cluster {@code a} accepts no records for a while, for example because it has
 * no partition leader. The topic of cluster {@code b} keeps working.
 */
class OutputSenderTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final LeadFixture lead = new LeadFixture();
    private final OutputReconciler reconciler = new OutputReconciler();
    private final List<List<LeadOutputRecord>> sent = new ArrayList<>();
    private final OutputSender sender =
            new OutputSender(reconciler, new LinkReconciler(), new QuotaPolicyReconciler(), sent::add);
    private int decisions;
    private long now;

    @BeforeEach
    void failListForBothClusters() {
        lead.cluster("a");
        lead.cluster("b");
        sender.topics(Set.of("a", "b"), Set.of("a", "b"));
        wish(1);
        assertThat(clusters()).containsExactly(Set.of("a", "b"));
        answer("no leader");
    }

    @Test
    void sendsSeparateListsAfterFailure() {
        carry();

        assertThat(clusters()).containsExactly(Set.of(), Set.of("a"), Set.of("b"));
    }

    @Test
    void sendsNewCommandsDespiteBlockedTopic() {
        carry();
        List<LeadOutputRecord> waited = sent.remove(1);
        answer(null);

        wish(2);

        assertThat(clusters()).containsExactly(Set.of("b"));
        answer(null);
        sender.onSendResult(new LeadLoopMessage.SendResult(waited, "no leader"), now);
        carry();
        assertThat(clusters()).containsExactly(Set.of("a"));
        answer(null);
        wish(3);
        assertThat(clusters()).as("both are well again").containsExactly(Set.of("a", "b"));
    }

    @Test
    void keepsClusterIsolatedWhenEarlierSharedBatchSucceeds() {
        carry();
        answer(null);
        wish(2);
        List<LeadOutputRecord> shared = sent.remove(0);
        shared.sort(Comparator.comparing(outgoing -> !"a".equals(outgoing.cluster())));
        wish(3);
        answer("no leader");
        carry();
        assertThat(clusters(sent.remove(1))).containsExactly("a");
        answer(null);

        sender.onSendResult(new LeadLoopMessage.SendResult(shared, null), now);
        wish(4);

        assertThat(clusters()).containsExactly(Set.of("b"));
    }

    private void wish(int generation) {
        lead.wish(ShopWishes.wish(ShopWishes.two(), generation));
        lead.sheet("front a=0.9", "back b=0.9");
        reconciler.onWish(ShopWishes.wish(ShopWishes.two(), generation));
        for (; decisions < lead.log.size(); decisions++) {
            reconciler.onDecision(lead.log.get(decisions), null);
        }
        carry();
    }

    private void carry() {
        now += SECOND;
        sender.sendPending(true, now);
    }

    /** Returns the clusters that each batch in flight is addressed to. Placements are not addressed to a cluster. */
    private List<Set<String>> clusters() {
        return sent.stream().map(OutputSenderTest::clusters).toList();
    }

    private static Set<String> clusters(List<LeadOutputRecord> list) {
        return list.stream()
                .flatMap(outgoing -> Stream.ofNullable(outgoing.cluster()))
                .collect(Collectors.toSet());
    }

    /** Completes all batches in flight; a null failure means success. */
    private void answer(@Nullable String failure) {
        List<List<LeadOutputRecord>> all = List.copyOf(sent);
        sent.clear();
        all.forEach(list -> sender.onSendResult(new LeadLoopMessage.SendResult(list, failure), now));
    }

    @Test
    void sendsARevokedClusterNothingUntilTheRevocationEnds() {
        ClusterRegistration registration = ClusterRegistration.open("a", Tier.edge, null, null, Map.of(), Map.of());
        sender.onRegistration(new LeadInput.RegistrationRead("a", registration.asRevoked()));
        carry();
        assertThat(clusters()).as("not even the records of the failed list").containsExactly(Set.of(), Set.of("b"));
        answer(null);
        wish(2);
        assertThat(clusters()).containsExactly(Set.of("b"));
        answer(null);

        sender.onRegistration(new LeadInput.RegistrationRead("a", registration));
        carry();

        assertThat(clusters()).containsExactly(Set.of("a"));
    }
}
