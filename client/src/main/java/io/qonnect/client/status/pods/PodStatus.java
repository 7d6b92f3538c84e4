package io.qonnect.client.status.pods;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.PodReport;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pod of a component, as its cluster's agent last reported it. Its texts were written by containers and kubelets.
 *
 * @param application {@code ns/name}
 * @param component name of the component
 * @param cluster where the pod is
 * @param name name of the pod
 * @param state the word that {@code kubectl get pods} shows
 * @param ready ready containers, such as {@code 1/2}
 * @param restarts sum of the restarts of its containers
 * @param node null = it is not scheduled
 * @param created null = not known
 * @param condition what the state means for users
 * @param message why the pod waits, or how its container ended; null = there is nothing to say
 * @param exit the last failure of a container, with its last words; null = none has failed
 * @param logs the command that prints the log, after a crash that of the crashed run; null = there is no log yet
 */
public record PodStatus(
        AppKey application,
        String component,
        String cluster,
        String name,
        String state,
        String ready,
        int restarts,
        @Nullable String node,
        @Nullable Instant created,
        Condition condition,
        @Nullable String message,
        @Nullable ContainerExit exit,
        @Nullable String logs) {
    /** The meaning of a pod's state for users. */
    public enum Condition {
        Ready,
        /** The pod starts or stops, and no fault is known. */
        NotReady,
        Troubled,
        Completed,
        /** The pod's cluster does not report, so the pod may be in any state by now. */
        Outdated
    }

    /** Returns the reported pods of all applications, by application, component and cluster, and troubled ones first. */
    public static List<PodStatus> all(FederationView view) {
        return CopyContents.all(view).stream()
                .flatMap(copy -> copy.pods().stream())
                .toList();
    }

    static PodStatus of(ComponentKey component, String cluster, PodReport pod, boolean outdated) {
        return new PodStatus(
                component.application(),
                component.component(),
                cluster,
                pod.name(),
                pod.state(),
                pod.ready() + "/" + pod.containers(),
                pod.restarts(),
                pod.node(),
                pod.created(),
                outdated ? Condition.Outdated : condition(pod),
                pod.message(),
                pod.exit(),
                PodLogCommandFormatter.of(cluster, component.application().namespace(), pod));
    }

    private static Condition condition(PodReport pod) {
        if (pod.troubled()) {
            return Condition.Troubled;
        }
        if (pod.state().equals(PodReport.COMPLETED)) {
            return Condition.Completed;
        }
        return pod.state().equals(PodReport.RUNNING) && pod.ready() == pod.containers()
                ? Condition.Ready
                : Condition.NotReady;
    }

    /** Returns the lines of the container's last words; empty = none are known. */
    public List<String> lastWords() {
        String words = exit == null ? null : exit.lastWords();
        return words == null ? List.of() : words.lines().toList();
    }

    /** Returns the pod without the time from which its age is counted. */
    public PodStatus withoutCreated() {
        return new PodStatus(
                application,
                component,
                cluster,
                name,
                state,
                ready,
                restarts,
                node,
                null,
                condition,
                message,
                exit,
                logs);
    }
}
