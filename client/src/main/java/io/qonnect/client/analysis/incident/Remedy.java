package io.qonnect.client.analysis.incident;

import io.qonnect.kb.name.AppKey;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * An action before it is known how many components it helps. Equal remedies of several components make one action.
 *
 * @param template the action's sentence, in which the first {@code %s} stands for the components
 */
record Remedy(
        Incident.Action.Kind kind,
        String template,
        @Nullable String cluster,
        @Nullable AppKey application,
        @Nullable String command) {
    Incident.Action toAction(String components, int count) {
        return new Incident.Action(
                kind,
                template.replaceFirst("%s", Matcher.quoteReplacement(components)),
                cluster,
                application,
                command,
                count);
    }
}
