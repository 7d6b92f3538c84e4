package io.qonnect.client.status.component;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.report.ObjectNote;
import java.util.List;

/**
 * Work that a component fails to do, although its state may be Serving.
 *
 * @param component name of the component
 * @param cluster the cluster in which the component serves
 * @param kind the kind of work; programs depend on the kind, never on the message
 * @param object the object, such as {@code CronJob/backup}
 * @param message the agent's sentence, which names the object
 */
public record UndoneWork(String component, String cluster, ObjectNote.Kind kind, String object, String message) {

    public static List<UndoneWork> of(ComponentStatus component) {
        return component.copies().stream()
                .flatMap(copy -> copy.undoneWork().stream()
                        .map(note -> new UndoneWork(
                                component.component(), copy.cluster(), note.kind(), note.object(), note.message())))
                .limit(component.spread() == null ? Long.MAX_VALUE : ComponentStatus.LISTED_SITES)
                .toList();
    }

    /** Returns the message together with the component and its cluster. */
    public String sentence() {
        return component + " in " + cluster + ": " + DisplayFormatter.plain(message);
    }
}
