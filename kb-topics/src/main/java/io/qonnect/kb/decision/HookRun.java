package io.qonnect.kb.decision;

import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.builder.RecordStyle;
import java.util.List;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * How far the hooks of an installation or upgrade have come.
 *
 * @param attempt identifies the Jobs of this run. A new attempt replaces Jobs that exist
 * @param installing whether the hooks of the installation have yet to succeed
 * @param release the hash of the objects for which the hooks run
 * @param wishHash the hash of the wish from which {@code release} was computed
 * @param applied the last releases whose ordinary objects were applied, the newest first
 * @param baseline the newest generation that hooks did not hold back; null = there is none
 * @param failure why a hook of this stage has failed; null = none has
 */
@Value.Builder
@RecordStyle
public record HookRun(
        HookStage stage,
        String attempt,
        boolean installing,
        String release,
        String wishHash,
        List<String> applied,
        @Nullable Long baseline,
        @Nullable String failure)
        implements WithHookRun {
    public HookRun {
        applied = List.copyOf(applied);
    }

    /** Returns the text by which the agent tells the Jobs of this stage and attempt from earlier ones. */
    public String jobId() {
        return stage + "-" + attempt;
    }
}
