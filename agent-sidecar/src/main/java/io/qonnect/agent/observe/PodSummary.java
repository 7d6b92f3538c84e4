package io.qonnect.agent.observe;

import io.qonnect.kb.report.PodReport;
import org.jspecify.annotations.Nullable;

/**
 * What a pod's own status says to people.
 *
 * @param report the pod without a message and without last words
 * @param crash how the container of {@link PodReport#exit} ended, without its last words; null = it has not failed
 * @param lastWords that container's termination message. It is kept whole, because the values of Secrets must be
 *     hidden before the text is cut
 */
public record PodSummary(PodReport report, @Nullable HealthIssue crash, String lastWords) {}
