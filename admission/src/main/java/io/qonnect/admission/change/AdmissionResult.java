package io.qonnect.admission.change;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.Problem;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of Intake's checks on a change.
 *
 * @param wish the application's version if the change is accepted
 * @param givers the new versions of the applications from which the change takes objects
 * @param problems why the change is refused; empty = it is not
 * @param noEffect why the change creates no version, as a sentence; null = it creates one, unless it is refused
 */
public record AdmissionResult(
        Wish wish,
        List<Wish> givers,
        List<Problem> problems,
        @Nullable String noEffect) {
    public AdmissionResult {
        givers = List.copyOf(givers);
        problems = List.copyOf(problems);
    }

    public boolean isRefused() {
        return !problems.isEmpty();
    }

    /** Returns the versions to store, givers first; empty = the change is refused or has no effect. */
    public List<Wish> newVersions() {
        return isRefused() || noEffect != null
                ? List.of()
                : Stream.concat(givers.stream(), Stream.of(wish)).toList();
    }
}
