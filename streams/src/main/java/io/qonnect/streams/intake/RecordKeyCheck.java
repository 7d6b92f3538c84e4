package io.qonnect.streams.intake;

import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.streams.core.IncomingRecord;
import java.util.Optional;

/** Checks that the key of a record names the application in its value. */
final class RecordKeyCheck {
    private RecordKeyCheck() {}

    static Optional<Problem> mismatch(IncomingRecord record, AppKey application) {
        return isKeyOf(record, application) ? Optional.empty() : Optional.of(keyMismatch(record, application));
    }

    private static boolean isKeyOf(IncomingRecord record, AppKey application) {
        byte[] bytes = record.key();
        if (bytes == null || bytes.length == 0) {
            return true;
        }
        String text = record.keyText();
        return application.toString().equals(text)
                || (isNamedAsItsNamespace(application) && application.name().equals(text));
    }

    /**
     * Whether the application's name equals its namespace. Only then may the record key omit the namespace: the key
     * {@code shop} stands for {@code shop/shop}.
     */
    private static boolean isNamedAsItsNamespace(AppKey application) {
        return application.namespace().equals(application.name());
    }

    private static Problem keyMismatch(IncomingRecord record, AppKey application) {
        String text = record.keyText();
        boolean bare = isNamedAsItsNamespace(application);
        return Problem.atPath(
                ErrorCodes.KEY_MISMATCH,
                "metadata.name",
                "is that of " + application + ", but the record's key is "
                        + (text == null ? "no name at all" : SafeText.quoted(text)),
                "the key, when there is one, must be "
                        + (bare
                                ? "the name or namespace/name"
                                : "namespace/name, as it is not named like its namespace"),
                "Publish it under the key " + (bare ? application.name() : application) + " or under none");
    }

    /** Returns the problem of a deletion or a release whose key names no application. */
    static Problem missing(IncomingRecord record, ChangeRequest.Kind kind) {
        String text = record.keyText();
        boolean tombstone = kind == ChangeRequest.Kind.Delete;
        boolean release = kind == ChangeRequest.Kind.Release;
        return Problem.ofDocument(
                ErrorCodes.KEY_MISSING,
                (tombstone ? "is null under " : "asks for a " + (release ? "release" : "deletion") + " under ")
                        + (text == null ? "no key" : "the key " + SafeText.quoted(text)),
                (tombstone ? "a null value" : "it") + (release ? " releases" : " deletes")
                        + " the application that the key names",
                "Write the application's name, or namespace/name, as the key");
    }
}
