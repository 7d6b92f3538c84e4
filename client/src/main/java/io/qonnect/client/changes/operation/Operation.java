package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.reason.Warning;
import java.util.function.Consumer;

/**
 * Something that a user does to a federation. Callers use {@link #run}, or {@link #prepare} and then {@link #send}, which check the right.
 *
 * @param <T> what the operation has decided to write
 */
public interface Operation<T> {
    Right right();

    /** Runs the guards, which throw {@link RequestFailed}, and collects the warnings. Writes nothing, so a preview may call it without the right. */
    Plan<T> plan(ChangeContext context);

    /** Writes the change. Only {@link #send} calls this method. */
    RecordPosition write(ChangeContext context, T change);

    default Plan<T> prepare(ChangeContext context) {
        context.access().require(right());
        return plan(context);
    }

    default RecordPosition send(ChangeContext context, T change) {
        context.access().require(right());
        return write(context, change);
    }

    default RecordPosition run(ChangeContext context, Consumer<Warning> warnings) {
        Plan<T> plan = prepare(context);
        plan.warnings().forEach(warnings);
        return send(context, plan.change());
    }
}
