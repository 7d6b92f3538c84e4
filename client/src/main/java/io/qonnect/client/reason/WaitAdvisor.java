package io.qonnect.client.reason;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives each reason for waiting its summary, remedy and runbook entry, for both {@code describe} and {@code doctor}. The switches over all reasons have no
 * default, so a reason without a remedy does not compile.
 */
public final class WaitAdvisor {
    public static final String IMPORT_KEYS =
            "Put the saved keys back where leads and Streams read them, with `keys import`. No restart is needed.";
    public static final String UPGRADE_AGENTS =
            "Upgrade the agents that have no key. If one is up to date, its log says why it cannot store its key.";

    private final Decision decision;
    private final PendingComponent pending;
    private final List<ClusterRejection> rejections;
    private final SuggestedCommandFormatter commands;
    private final String app;

    public WaitAdvisor(
            Decision decision,
            PendingComponent pending,
            Optional<ScoreSheet> sheet,
            SuggestedCommandFormatter commands) {
        this.decision = decision;
        this.pending = pending;
        this.rejections = sheet.flatMap(known -> known.component(pending.component()))
                .map(ComponentScores::rejections)
                .orElse(List.of());
        this.commands = commands;
        this.app = DisplayFormatter.app(Objects.requireNonNull(decision.application()));
    }

    /** Returns the most important reason. */
    public WaitReason reason() {
        return pending.mainReason().map(this::of).orElseGet(() -> of(mainRejection()));
    }

    /** Returns what the clusters lack for data or Secrets, or else the rejection that is easiest to remove. */
    public RejectionKind mainRejection() {
        return Stream.concat(
                        Stream.of(
                                RejectionKind.NO_DATA_MOVER,
                                RejectionKind.NO_STORAGE_CLASS,
                                RejectionKind.NO_AGENT_KEY),
                        Stream.of(RejectionKind.values()))
                .filter(kind -> pending.has(kind.code()))
                .findFirst()
                .orElse(RejectionKind.OTHER);
    }

    /** Returns the first cluster that the score sheet rejects for a reason. */
    public Optional<String> rejectedFor(RejectionKind kind) {
        return rejections.stream()
                .filter(rejection -> RejectionKind.of(rejection.code()) == kind)
                .map(ClusterRejection::cluster)
                .findFirst();
    }

    /** Returns the reason of a failed move with data. A component that may stay has this reason without being Pending. */
    public static WaitReason ofFailedMove(String app, String home, SuggestedCommandFormatter commands) {
        return new WaitReason(
                "could not move with its data, which stays in " + home,
                "Remove the cause. To try again at once: `" + commands.of("resume " + app) + "`.",
                RunbookEntry.DATA_MOVE_FAILED);
    }

    private WaitReason of(PendingReason reason) {
        String stays = "should leave " + servesIn().orElse("its cluster") + ", and stays ";
        return switch (reason) {
            case KEY_MISSING ->
                new WaitReason(
                        "cannot start or change, because the lead lacks the key that opens its Secrets",
                        IMPORT_KEYS,
                        RunbookEntry.KEY_MISSING);
            case SECRETS_WITHHELD ->
                new WaitReason(
                        "runs in a cluster that must not get its Secrets",
                        "Look into that cluster before you decide. Then publish the changed application, or use "
                                + quotedCommand("set cluster"),
                        RunbookEntry.SECRETS_WITHHELD);
            case FENCE_AWAITED ->
                new WaitReason(
                        "must never run twice, and waits until it has certainly stopped in its old cluster",
                        "Bring the cluster back, or wait.",
                        RunbookEntry.FENCE_AWAITED);
            case DATA_KEPT ->
                new WaitReason(
                        "stays with its data"
                                + servesIn().map(cluster -> " in " + cluster).orElse(""),
                        decision.data().containsKey(pending.component())
                                        && decision.homes().containsKey(pending.component())
                                ? "Bring its cluster back if that is lost. Else give it another cluster that fits, or a longer `maxPause`."
                                : "Bring its cluster back, or end its drain. To let it move with its data, give it `data`; else save what you need, and exclude the cluster.",
                        RunbookEntry.DATA_KEPT);
            case DATA_MOVE_FAILED ->
                ofFailedMove(app, decision.homes().getOrDefault(pending.component(), "its cluster"), commands);
            case PAUSED ->
                new WaitReason(
                        stays + "because its application is paused",
                        "It moves after " + quotedCommand("unpause " + app),
                        RunbookEntry.PAUSED);
            case IN_FORCE ->
                new WaitReason(
                        stays + "because a move would drop a change that is in force there",
                        "Finish or undo that change, or publish it; the component then moves.",
                        RunbookEntry.IN_FORCE);
            case JOB_RUNS ->
                new WaitReason(
                        stays + "until its Job has finished",
                        "Wait for the Job; the component then moves.",
                        RunbookEntry.JOB_RUNS);
            case REPEATEDLY_FAILED ->
                new WaitReason(
                        "failed in several clusters, and is not tried again",
                        "Publish a corrected version, or try the same again: " + quotedCommand("resume " + app),
                        RunbookEntry.REPEATEDLY_FAILED);
            case DATA_MOVING, DATA_QUEUED, SPREAD_AWAITED ->
                new WaitReason("waits for a planned step", "Wait; it goes on by itself.", RunbookEntry.PLANNED_WAIT);
        };
    }

    /** Returns the reason of a component for which clusters are rejected. */
    public WaitReason of(RejectionKind kind) {
        Optional<String> cluster = rejectedFor(kind);
        String name = cluster.orElse("CLUSTER");
        return switch (kind) {
            case KEY_MISSING -> of(PendingReason.KEY_MISSING);
            case NO_DATA_MOVER ->
                new WaitReason(
                        "waits for an agent that can move data",
                        "Upgrade the agents of the clusters that it may use.",
                        RunbookEntry.NO_DATA_MOVER);
            case NO_STORAGE_CLASS ->
                new WaitReason(
                        "finds no cluster with the storage class of its PVCs",
                        "Create that class in a cluster that it may use, or name another class in its PVCs.",
                        RunbookEntry.NO_STORAGE_CLASS);
            case NO_AGENT_KEY ->
                new WaitReason(
                        "waits for an agent that can open its sealed Secrets",
                        UPGRADE_AGENTS,
                        RunbookEntry.NO_AGENT_KEY);
            case CORDONED ->
                fitsNowhere(
                        cluster.isPresent()
                                ? "Open the cordoned cluster " + name + " again: " + quotedCommand("uncordon " + name)
                                : "Uncordon a cluster, or let " + app + " use others.");
            case NOT_READY ->
                fitsNowhere("Bring " + cluster.orElse("a cluster that is not ready") + " back, or let " + app
                        + " use other clusters.");
            case NO_ROOM ->
                fitsNowhere("Add nodes to " + cluster.orElse("a cluster") + ", or let " + app + " request less.");
            case FAILED ->
                fitsNowhere("Remove the cause of the failure, and try again: " + quotedCommand("resume " + app));
            case NOT_REGISTERED -> fitsNowhere("Join the cluster: " + quotedCommand("join " + name + " --tier TIER"));
            case NO_KIND, NO_OPERATOR, NO_KAMELET, NO_CLASS ->
                fitsNowhere("Install what is missing in a cluster that it may use.");
            case NO_WATCHDOG -> fitsNowhere("Run the watchdog in a cluster that it may use.");
            case LABEL_NOT_DECLARED ->
                fitsNowhere("If the label is true, declare it: "
                        + quotedCommand("set cluster " + name + " label.KEY=VALUE"));
            case NO_NETWORK_PATH -> fitsNowhere("Connect the clusters, or allow both components in one cluster.");
            case TOO_FAR -> fitsNowhere("Loosen the limit of the connection, or allow clusters that are closer.");
            case NOT_APART -> fitsNowhere("Join a cluster that its spread allows, or ask for fewer clusters.");
            case VALUE_UNKNOWN ->
                fitsNowhere(
                        "Publish the value, or declare it: " + quotedCommand("set cluster " + name + " METRIC=VALUE"));
            case CONSTRAINT_VIOLATED -> fitsNowhere("Loosen the constraint.");
            case ALGORITHM_UNKNOWN -> fitsNowhere("Upgrade Streams, or choose another ranking algorithm.");
            case NOT_NAMED ->
                fitsNowhere("Name the cluster in clusterAffinity.clusterNames, or its tier in the component's tiers.");
            case NOT_IN_AFFINITY -> fitsNowhere("Widen the component's clusterAffinity.");
            case TIER_MISMATCH -> fitsNowhere("Add a tier to the component's tiers.");
            case PASSED_OVER, OTHER ->
                fitsNowhere("Let " + app + " use more clusters, or join one that meets its needs.");
        };
    }

    private WaitReason fitsNowhere(String remedy) {
        String where = servesIn()
                .map(cluster -> "serves in " + cluster + " and can go nowhere else")
                .orElse("fits no cluster");
        return new WaitReason(
                where + ": " + DisplayFormatter.clause(RejectionSummary.whyPending(pending)),
                remedy,
                RunbookEntry.UNSCHEDULABLE);
    }

    private Optional<String> servesIn() {
        return decision.copiesOf(pending.slot()).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .map(Copy::cluster)
                .findFirst();
    }

    /** Returns a command as the end of a sentence. */
    private String quotedCommand(String arguments) {
        return "`" + commands.of(arguments) + "`.";
    }
}
