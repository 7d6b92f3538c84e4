package io.qonnect.planner.copies.facts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.qonnect.kb.application.ClusterOverride;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.BatchJobStatus.Run;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Jobs and CronJobs of a copy. Reports on earlier commands count too, because Jobs outlast a command. */
public final class CopyJobs {
    private static final int HASH_LENGTH = 16;

    private CopyJobs() {}

    public static BatchJobStatus of(DecisionDraft draft, CopyDraft copy) {
        return of(draft, copy.before);
    }

    /**
     * Returns the CronJobs and unfinished Jobs of a copy. A Job counts as finished only when it has been missing from
     * the reports for longer than a gap, and as stuck only when it has been stuck for longer than a blip.
     */
    public static BatchJobStatus of(DecisionDraft draft, @Nullable Copy copy) {
        ObservedCopy last = RecentState.lastReport(draft, copy);
        if (last == null) {
            return BatchJobStatus.NONE;
        }
        Map<String, Run> runs = new TreeMap<>();
        long gapStart = draft.input.facts().nanos() - draft.input.limits().gap();
        if (!last.completed()) {
            last.recent().shownAfter(Run.class, gapStart).forEach(run -> runs.put(run.name(), run));
        }
        List<Run> workedLately = last.recent().shownAfter(Run.class, RecentState.blipStart(draft));
        for (Run run : last.work().runs()) {
            Run working = new Run(run.name(), run.cronJob(), run.manifest(), false);
            runs.put(run.name(), workedLately.contains(working) ? working : run);
        }
        return new BatchJobStatus(last.work().schedules(), List.copyOf(runs.values()));
    }

    /** Returns the name of a Job that runs in the copy, and that a new copy would begin again. */
    public static Optional<String> running(DecisionDraft draft, CopyDraft copy) {
        return of(draft, copy).runs().stream()
                .filter(run -> !run.stuck() && isDesired(draft, copy, run))
                .map(Run::name)
                .findFirst();
    }

    /**
     * Returns the name of a Job that the copy reports as completed, while no decision records that yet. A new wish with
     * the same Jobs can arrive together with such a report, and the copy must then report on that wish first.
     */
    static Optional<String> justCompleted(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy last = RecentState.lastReport(draft, copy.before);
        Decision current = draft.input.current();
        ClusterChoice decided = current == null ? null : current.choice(copy.slot());
        boolean unrecorded = last != null && last.completed() && decided != null && decided.done() == null;
        return unrecorded && (copy.jobs() == null || copy.jobs().equals(hashOfWantedJobs(draft, copy)))
                ? wantedJobs(draft, copy).stream()
                        .findFirst()
                        .map(job -> job.at("/metadata/name").asText())
                : Optional.empty();
    }

    /** Returns the name of a hook that a copy was told to run. A copy that must leave may never get the version, so a stage that has not begun there holds nothing. */
    static Optional<String> dueHook(DecisionDraft draft, CopyDraft copy) {
        HookRun run = draft.hooks();
        HookRun told = copy.before == null ? null : copy.before.hooks();
        if (run == null || told == null || !told.jobId().equals(run.jobId())) {
            return Optional.empty();
        }
        ObservedCopy last = RecentState.lastReport(draft, copy.before);
        return manifests(draft, copy).stream()
                .filter(object -> Hooks.isJob(object) && run.stage().has(object))
                .findFirst()
                .filter(any -> copy.is(CopyState.Serving) || (last != null && last.isInHookStage()))
                .map(job -> job.at("/metadata/name").asText());
    }

    /** Whether the newest wish has the same Jobs as a completed copy, and nothing else that runs or serves. */
    public static boolean hasDoneAllWanted(DecisionDraft draft, CopyDraft copy) {
        return copy.jobs() != null
                && copy.jobs().equals(hashOfWantedJobs(draft, copy))
                && manifests(draft, copy).stream()
                        .map(ObjectIds::of)
                        .allMatch(id -> ObjectIds.kind(id).equals("Job")
                                || !ObjectIds.needsHandover(id)
                                || ObjectIds.isClaim(id));
    }

    /** Returns the hash of the Jobs that the newest wish gives the copy's component; null = there are none. */
    public static @Nullable String hashOfWantedJobs(DecisionDraft draft, CopyDraft copy) {
        return draft.input
                .spec()
                .component(copy.component)
                .map(CopyJobs::hashOfJobs)
                .orElse(null);
    }

    /** Returns the hash of a component's Jobs and their patches; null = there are no Jobs. */
    public static @Nullable String hashOfJobs(ComponentSpec component) {
        List<JsonNode> jobs = jobs(withPatches(component));
        return jobs.isEmpty()
                ? null
                : JsonHash.of(JsonNodeFactory.instance.arrayNode().addAll(jobs)).substring(0, HASH_LENGTH);
    }

    /** Returns the hash of all objects of a component, which sealing a value anew does not change. */
    public static String hashOfObjects(ComponentSpec component) {
        return JsonHash.of(SecretSealer.withoutCiphertext(
                JsonNodeFactory.instance.arrayNode().addAll(withPatches(component))));
    }

    private static List<JsonNode> withPatches(ComponentSpec component) {
        return component.manifests().stream()
                .map(object -> ClusterOverrides.withPatches(component.overrides(), object))
                .toList();
    }

    /** Whether the newest wish changes objects of a component, and hooks before the upgrade keep the old ones in force. */
    public static boolean changeAwaitsHooks(DecisionDraft draft, ComponentSpec newest) {
        return draft.awaitsUpgradeHooks()
                && !hashOfObjects(draft.slots.spec(Slot.first(newest.name()))).equals(hashOfObjects(newest));
    }

    /** Whether the newest wish lists the running Job with an unchanged manifest. Any override counts, because a Job keeps its patch when a label changes. */
    public static boolean isDesired(DecisionDraft draft, CopyDraft copy, Run run) {
        List<ClusterOverride> overrides = draft.input
                .spec()
                .component(copy.component)
                .map(ComponentSpec::overrides)
                .orElse(List.of());
        return run.manifest() != null
                && wantedJobs(draft, copy).stream()
                        .flatMap(job -> Stream.concat(
                                Stream.of(job), overrides.stream().map(override -> override.applyTo(job))))
                        .anyMatch(job -> JsonHash.of(job).equals(run.manifest()));
    }

    private static List<JsonNode> wantedJobs(DecisionDraft draft, CopyDraft copy) {
        return jobs(manifests(draft, copy));
    }

    private static List<JsonNode> jobs(List<JsonNode> manifests) {
        return manifests.stream()
                .filter(manifest -> manifest.path("kind").asText().equals("Job"))
                .toList();
    }

    /** Returns the manifests that the newest wish gives the copy's component. */
    public static List<JsonNode> manifests(DecisionDraft draft, CopyDraft copy) {
        return draft.input
                .spec()
                .component(copy.component)
                .map(ComponentSpec::manifests)
                .orElse(List.of());
    }

    /** Whether a copy is in a Lost cluster, so that the hand-over of its CronJobs does not wait for the copy. */
    public static boolean isGivenUp(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded) || (!copy.is(CopyState.Serving) && !draft.isReachable(copy));
    }
}
