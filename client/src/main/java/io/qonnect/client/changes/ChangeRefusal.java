package io.qonnect.client.changes;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.util.List;
import java.util.stream.Stream;

/** Turns the problems for which Intake would refuse a change into a failure. */
public final class ChangeRefusal {
    private ChangeRefusal() {}

    public static <T> T require(ReadResult<T> read) {
        return read.value()
                .orElseThrow(() -> RequestFailed.refused(withCode(
                                read.sentences(), read.problems().get(0).code()))
                        .causedBy(read.problems()));
    }

    public static AdmissionResult require(AdmissionResult result) {
        if (result.isRefused()) {
            throw of(result.wish().application(), result.problems());
        }
        return result;
    }

    /**
     * Returns the failure for a refused change. Its input counts as invalid only if the reason is not who writes or
     * when.
     */
    public static RequestFailed of(AppKey application, List<Problem> problems) {
        Problem first = problems.get(0);
        RequestFailed failed = switch (first.code()) {
            case ErrorCodes.APPLICATION_OWNED ->
                RequestFailed.notAccepted(withCode(
                        List.of("The command " + first.found() + ". " + first.fix() + ". Nothing was changed."),
                        first.code()));
            case ErrorCodes.GENERATION_CONFLICT ->
                RequestFailed.notAccepted(withCode(
                        List.of("The change " + first.found() + ". Nothing was changed. To see its versions: "
                                + SuggestedCommandFormatter.programName() + " history "
                                + DisplayFormatter.app(application)),
                        first.code()));
            default ->
                RequestFailed.refused(
                        withCode(problems.stream().map(Problem::sentence).toList(), first.code()));
        };
        return failed.causedBy(problems);
    }

    /** Adds the error code, which is the one that a dead letter and the API would give. */
    public static List<String> withCode(List<String> sentences, String code) {
        return Stream.concat(sentences.stream(), Stream.of("Error code: " + code))
                .toList();
    }

    /** Returns what was read from a document that the user has not written, so that a failure names no line. */
    public static <T> T requireGenerated(ReadResult<T> read) {
        return read.value()
                .orElseThrow(() -> RequestFailed.refused(read.problems().stream()
                        .map(problem -> problem.withoutPosition().sentence())
                        .toList()));
    }
}
