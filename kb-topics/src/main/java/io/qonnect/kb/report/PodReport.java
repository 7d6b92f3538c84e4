package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * One pod of a copy. No field changes with time alone, so a pod at rest causes no report.
 *
 * @param name name of the pod, which is in the application's namespace
 * @param state the word that {@code kubectl get pods} shows, such as {@code Running} or {@code Init:CrashLoopBackOff}
 * @param ready number of ready containers
 * @param containers number of containers, with sidecars and without other init containers
 * @param restarts sum of the restarts of its containers
 * @param node null = it is not scheduled
 * @param created null = not known
 * @param troubled whether the pod has failed, or a fault keeps it from being ready
 * @param container the container whose log says most; null = the pod has only one
 * @param unstarted whether that container has never run, and so has no log
 * @param message why the pod waits, or how its container ended; null = there is nothing to say
 * @param exit the last failure of that container; null = it has not failed
 */
@Value.Builder
@RecordStyle
public record PodReport(
        String name,
        String state,
        int ready,
        int containers,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int restarts,
        @Nullable String node,
        @Nullable Instant created,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean troubled,
        @Nullable String container,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unstarted,
        @Nullable String message,
        @Nullable ContainerExit exit)
        implements WithPodReport {
    /** The state of a pod whose containers have all started. */
    public static final String RUNNING = "Running";

    /** The state of a pod that has done its work. */
    public static final String COMPLETED = "Completed";

    public PodReport {
        name = ReportedText.name(name);
        state = ReportedText.name(state);
        node = node == null ? null : ReportedText.name(node);
        container = container == null ? null : ReportedText.name(container);
        message = ReportedText.sentence(message);
    }
}
