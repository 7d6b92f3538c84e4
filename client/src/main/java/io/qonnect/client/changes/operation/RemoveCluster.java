package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Takes a cluster out of the federation. Its plan is what the cluster still has, which the lead must {@link #giveUp} before the removal is sent.
 *
 * @param forget whether the copies and data of a cluster that is gone may be given up
 */
public record RemoveCluster(String cluster, boolean forget) implements Operation<ClusterDrainStatus> {
    @Override
    public Right right() {
        return Right.OPERATE;
    }

    @Override
    public Plan<ClusterDrainStatus> plan(ChangeContext context) {
        FederationView view = context.view(ViewTopic.Clusters, ViewTopic.Decisions, ViewTopic.Profiles);
        ClusterRegistrationEditor.find(view, cluster);
        return new Plan<>(requireRemovable(ClusterDrainStatus.of(view, cluster), context.commands()), List.of());
    }

    /** Returns what is left in the cluster, and fails unless all of that may be given up. */
    public ClusterDrainStatus requireRemovable(ClusterDrainStatus left, SuggestedCommandFormatter commands) {
        if (left.isEmpty() || (left.onlyData() && forget)) {
            return left;
        }
        if (left.onlyData()) {
            String command = commands.of("remove " + cluster + " --forget");
            throw refusal(
                    "data is there.",
                    left,
                    Stream.of("It goes when its component or its application is deleted. To leave it there for ever: "
                            + command));
        }
        String drain = commands.of("drain " + cluster + " --wait");
        if (!forget) {
            Stream<String> sites = left.siteWarning().map(Warning::text).stream();
            throw refusal("copies are there.", left, Stream.concat(sites, Stream.of("Next: " + drain)));
        }
        if (!left.canAllBeForgotten()) {
            throw refusal(
                    "only copies can be forgotten that are Retired, or Stranded and either exclusive, finished or with data.",
                    left,
                    Stream.of("Other Stranded copies wait for a cluster that can take them; see: " + drain));
        }
        if (left.ready()) {
            boolean needsDrain = left.siteWarning().isPresent() || left.holdsData();
            String next = needsDrain ? "so drain it first." : "and will remove the Retired copies.";
            throw refusal("its agent is heard, " + next, left, Stream.empty());
        }
        return left;
    }

    private RequestFailed refusal(String why, ClusterDrainStatus left, Stream<String> advice) {
        List<String> sentences = new ArrayList<>(List.of(cluster + " is not removed: " + why));
        sentences.addAll(left.lines());
        advice.forEach(sentences::add);
        return RequestFailed.notAccepted(sentences);
    }

    /** Tells the lead that the cluster's copies count as removed, and its data as lost. */
    public RecordPosition giveUp(ChangeContext context) {
        context.access().require(right());
        String author = context.headers().author();
        return context.write(
                Topics.CLUSTERS, writer -> writer.cluster(cluster, ClusterRegistration::asForgotten, author));
    }

    /** Whether the cluster keeps a registration. Without one, its reports would count again, and {@code join} would let it back in. */
    public boolean staysRevoked(ChangeContext context) {
        return ClusterRegistrationEditor.find(context.view(ViewTopic.Clusters), cluster)
                .revoked();
    }

    @Override
    public RecordPosition write(ChangeContext context, ClusterDrainStatus givenUp) {
        return staysRevoked(context)
                ? giveUp(context)
                : context.write(Topics.CLUSTERS, writer -> writer.registration(cluster, null));
    }
}
