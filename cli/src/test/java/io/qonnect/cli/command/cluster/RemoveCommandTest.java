package io.qonnect.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.operation.RemoveCluster;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RemoveCommandTest {
    private final RemoveCommand command = new RemoveCommand();

    RemoveCommandTest() {
        new CommandLine(command)
                .setErr(new PrintWriter(Writer.nullWriter()))
                .parseArgs("fog-cost", "--forget", "--yes-i-mean", "fog-cost");
    }

    @Test
    void forgetsNothingWhenTheClusterReturned() {
        Iterator<ClusterDrainStatus> looks =
                List.of(copies(false), copies(true)).iterator();
        assertThatThrownBy(() -> confirmed(looks::next))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("fog-cost is not removed: its agent is heard");
    }

    @Test
    void forgetsCopiesOnLostCluster() {
        assertThat(confirmed(() -> copies(false)).isEmpty()).isFalse();
    }

    private ClusterDrainStatus confirmed(Supplier<ClusterDrainStatus> looks) {
        return command.confirmed(() -> new RemoveCluster("fog-cost", true)
                .requireRemovable(looks.get(), new SuggestedCommandFormatter("qonnect", "")));
    }

    private static ClusterDrainStatus copies(boolean ready) {
        FederationView view = new FederationView();
        Decision barrier = Decision.barrier(new Stamp(5, 0), "t", "s", Instant.EPOCH, "lead-1");
        view.accept(TopicRecord.withoutHeaders(Topics.DECISIONS, 0, 0, 0, "", Json.bytes(barrier)));
        view.accept(
                TopicRecord.withoutHeaders(Topics.DECISIONS, 0, 1, 0, Bookinfo.KEY.toString(), Json.bytes(retired())));
        if (ready) {
            var profile = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.cost);
            view.accept(TopicRecord.withoutHeaders(
                    Topics.CLUSTER_PROFILES, 0, 0, 0, profile.cluster(), Json.bytes(profile)));
        }
        return ClusterDrainStatus.of(view, "fog-cost");
    }

    private static Decision retired() {
        Copy copy = Copy.builder("details", "fog-cost", CopyState.Retired, new Stamp(5, 1))
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("it moved")
                .build();
        return Bookinfo.decision(copy);
    }
}
