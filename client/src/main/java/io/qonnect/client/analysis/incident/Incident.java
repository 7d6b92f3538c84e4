package io.qonnect.client.analysis.incident;

import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loss of a cluster, or of several at once, as users suffer it.
 *
 * @param cluster the cluster that fell silent first
 * @param state how far the incident has come
 * @param silentSince when the cluster was last heard
 * @param ended when the last component served again; null = some component is down or in doubt
 * @param clusterBack whether its clusters have returned
 * @param title what happened, such as {@code fog-1 is lost}
 * @param summary what users suffer, such as {@code 3 components are down. 6 recovered after 52 s.}
 * @param unknown what cannot be known from here; null = nothing worth saying
 * @param downCount the number of components that are down or in doubt
 * @param recoveredCount the number of components that serve again
 * @param longestWaitSeconds the longest wait among the recovered components; null = none has recovered
 * @param down the components that are down, or in doubt while the cluster is only silent
 * @param recovered the components that serve again, the longest wait first
 * @param actions what helps, the action that helps most components first; empty = nothing needs to be done
 * @param together the other clusters of the incident, which fell silent within seconds of the first
 */
public record Incident(
        String cluster,
        State state,
        Instant silentSince,
        @Nullable Instant ended,
        boolean clusterBack,
        String title,
        String summary,
        @Nullable String unknown,
        int downCount,
        int recoveredCount,
        @Nullable Double longestWaitSeconds,
        List<Down> down,
        List<Recovered> recovered,
        List<Action> actions,
        List<String> together) {
    private static final int LISTED = 20;

    /** Returns the incident with only the first components in its lists. The counts stay complete. */
    public Incident cut() {
        return new Incident(
                cluster,
                state,
                silentSince,
                ended,
                clusterBack,
                title,
                summary,
                unknown,
                downCount,
                recoveredCount,
                longestWaitSeconds,
                down.stream().limit(LISTED).toList(),
                recovered.stream().limit(LISTED).toList(),
                actions,
                together);
    }

    /** Returns all clusters of the incident. */
    public List<String> clusters() {
        return Stream.concat(Stream.of(cluster), together.stream()).toList();
    }

    /** How far an incident has come, the most urgent first. */
    public enum State {
        /** The cluster is lost, and components are down. */
        Ongoing,
        /** The cluster is silent and does not count as lost, so its components stay, and their state is not known. */
        Unconfirmed,
        /** The incident has no component that is down. The cluster may still be lost. */
        Ended
    }

    /**
     * A component that does not serve, or of which that is not known.
     *
     * @param startingIn the cluster in which its replacement starts; null = none does
     * @param why why it does not serve yet
     */
    public record Down(
            AppKey application, String component, @Nullable String startingIn, String why) {}

    /**
     * A component that serves again.
     *
     * @param cluster where it served again
     * @param at when it served again
     * @param waitedSeconds how long users waited, from when the lost cluster fell silent
     */
    public record Recovered(AppKey application, String component, String cluster, Instant at, double waitedSeconds) {}

    /**
     * Something that an operator can do.
     *
     * @param kind the kind of action; programs depend on the kind, never on the text
     * @param text the action and its effect, in one sentence
     * @param cluster the cluster to act on; null = none
     * @param application the application to change; null = none
     * @param command the arguments of {@code qonnect} that do it, such as {@code uncordon fog-2}; null = no single command does
     * @param helps the number of components that the action is for
     */
    public record Action(
            Kind kind,
            String text,
            @Nullable String cluster,
            @Nullable AppKey application,
            @Nullable String command,
            int helps) {
        /** The kinds of action, the easiest first. */
        public enum Kind {
            ResumeFailovers,
            Uncordon,
            Retry,
            Relax,
            AddRoom,
            RestoreCluster,
            ConfirmGone
        }
    }
}
