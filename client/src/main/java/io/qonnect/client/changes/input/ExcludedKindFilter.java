package io.qonnect.client.changes.input;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Leaves out objects of the kinds that the user named, such as those that only a cluster's operators may apply. */
public final class ExcludedKindFilter {
    private static final Pattern REFUSED = Pattern.compile("is \"(?!Pod|Replica)([A-Za-z]+)\"");

    private final Collection<String> kinds;
    private final List<String> leftOut = new ArrayList<>();

    ExcludedKindFilter(Collection<String> kinds) {
        this.kinds = kinds;
    }

    /**
     * Returns the kinds that validation rejected as not allowed, so that the command can suggest {@code --without} for
     * them. Kinds that start with Pod or Replica are omitted, so that dropping a workload is not suggested.
     */
    public static List<String> refused(List<Problem> problems) {
        return problems.stream()
                .filter(problem -> problem.code().equals(ErrorCodes.KIND_NOT_ALLOWED))
                .map(problem -> REFUSED.matcher(problem.found()))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    boolean keeps(LocatedValue object) {
        boolean keeps = !kinds.contains(object.value().path("kind").asText());
        if (!keeps) {
            leftOut.add(ManifestObjects.name(object));
        }
        return keeps;
    }

    List<String> remarks() {
        return leftOut.isEmpty()
                ? List.of()
                : List.of("Left out, for the operators of the clusters to apply: " + String.join(", ", leftOut) + ".");
    }
}
