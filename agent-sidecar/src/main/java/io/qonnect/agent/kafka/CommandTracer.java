package io.qonnect.agent.kafka;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.telemetry.Traces;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Continues the trace of each component's newest command in the reports about that component. The span {@code apply}
 * lasts until the command's first report. For a Run command, the span {@code start pods} follows and lasts until the
 * component is no longer Progressing. Thread safe.
 */
public final class CommandTracer {
    private final Map<ComponentKey, Trace> newest = new ConcurrentHashMap<>();

    /** The steps that a command goes through in its trace. */
    private enum Step {
        APPLY,
        START,
        DONE
    }

    /**
     * The trace of a component's newest command, and its current step.
     *
     * @param since when the step began
     */
    private record Trace(Stamp stamp, String parent, Step step, Instant since) {}

    /**
     * Records the trace of a command that was read from the topic.
     *
     * @param old whether the command already existed when the agent started, in which case its spans belong to an
     *     earlier agent
     */
    void recordCommand(ComponentKey component, Stamp stamp, String parent, boolean old) {
        newest.merge(
                component,
                new Trace(stamp, parent, old ? Step.DONE : Step.APPLY, Instant.now()),
                (known, read) -> read.stamp().isAbove(known.stamp()) ? read : known);
    }

    /**
     * Returns the trace context for a report; null = the report's command had no trace, or is not the component's
     * newest command.
     */
    @Nullable
    String of(String cluster, ComponentReport report) {
        Trace trace = newest.computeIfPresent(
                report.component(),
                (key, known) -> known.stamp().equals(report.stamp()) ? advance(known, cluster, report) : known);
        return trace != null && trace.stamp().equals(report.stamp()) ? trace.parent() : null;
    }

    private static Trace advance(Trace trace, String cluster, ComponentReport report) {
        boolean progressing = report.condition() == CopyCondition.Progressing;
        if (trace.step() == Step.DONE || (trace.step() == Step.START && progressing)) {
            return trace;
        }
        String name = trace.step() == Step.APPLY
                ? "apply"
                : report.condition() == CopyCondition.Gone ? "stop pods" : "start pods";
        String span = Traces.span(
                name,
                trace.parent(),
                trace.since(),
                Map.of(
                        "application", report.component().application().toString(),
                        "component", report.component().component(),
                        "cluster", cluster,
                        "condition", report.condition().name()));
        return new Trace(
                trace.stamp(),
                Objects.requireNonNullElse(span, trace.parent()),
                progressing ? Step.START : Step.DONE,
                Instant.now());
    }

    void forget(ComponentKey component) {
        newest.remove(component);
    }
}
