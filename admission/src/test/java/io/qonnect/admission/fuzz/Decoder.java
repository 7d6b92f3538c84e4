package io.qonnect.admission.fuzz;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The decoders under test. Each constant checks the properties that must hold for any input bytes, and throws an
 * {@link AssertionError} on a violation.
 */
public enum Decoder {
    /** Parses YAML or JSON text with one or more documents. */
    text {
        @Override
        void decode(byte[] bytes) {
            answered(StrictDocumentParser.readAll(bytes));
        }
    },
    /** Decodes an application from untrusted input. */
    application {
        @Override
        void decode(byte[] bytes) {
            ReadResult<?> read = ApplicationReader.read(bytes);
            answered(read);
            ApplicationReader.read(bytes).value().ifPresent(a -> again(Json.bytes(a.wish(1)), Wish.class));
        }
    },
    /** Decodes a cluster registration from untrusted input. */
    cluster {
        @Override
        void decode(byte[] bytes) {
            answered(ClusterReader.read(null, bytes));
        }
    },
    /** Tries to decode the bytes as every record type. */
    record {
        @Override
        void decode(byte[] bytes) {
            RECORDS.forEach(type -> again(bytes, type));
        }
    };

    static final List<Class<?>> RECORDS = List.of(
            Wish.class,
            ClusterRegistration.class,
            ClusterProfile.class,
            ScoreSheet.class,
            RescoreRequest.class,
            Decision.class,
            Placement.class,
            Command.class,
            Report.class,
            Event.class,
            DeadLetter.class);

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    abstract void decode(byte[] bytes);

    private static void answered(ReadResult<?> read) {
        require(read.isOk() == read.problems().isEmpty(), "a value and problems, or neither");
        require(read.problems().size() <= ProblemCollector.MAX_PROBLEMS, "too many problems");
        for (String sentence : read.sentences()) {
            fit(sentence);
            require(sentence.endsWith("."), sentence);
        }
    }

    /** Checks that a decoded record is the same after it is written and read again. */
    private static void again(byte[] bytes, Class<?> type) {
        Object value;
        try {
            value = Json.read(bytes, type);
        } catch (UnreadableRecordException unreadable) {
            fit(String.valueOf(unreadable.getMessage()));
            return;
        }
        try {
            Object copy = Json.read(Json.bytes(value), type);
            require(copy.equals(value), "another " + type.getSimpleName() + " after writing: " + value);
        } catch (UnreadableRecordException unreadable) {
            throw new AssertionError("what was written cannot be read: " + value, unreadable);
        }
    }

    private static void fit(String sentence) {
        require(!CONTROL.matcher(sentence).find(), "a control character in: " + sentence);
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }
}
