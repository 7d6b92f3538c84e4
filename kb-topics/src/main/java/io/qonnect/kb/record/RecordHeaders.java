package io.qonnect.kb.record;

import io.qonnect.kb.name.DnsLabel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * CloudEvents headers in Kafka's binary mode, and the W3C trace context that is propagated through every hop. Within a
 * process a trace is one string: the {@code traceparent}, then a space and the {@code tracestate} if there is one.
 */
public final class RecordHeaders {
    public static final String TRACEPARENT = "traceparent";

    private static final String TRACESTATE = "tracestate";

    /**
     * The {@code tracestate} of a trace id made up by {@link #newTrace}. Its parent span does not exist, so the first
     * process that records spans starts a new trace instead of continuing this one.
     */
    private static final String UNRECORDED = "qonnect=unrecorded";

    /**
     * Matches a valid {@code tracestate}: printable characters, up to the length that W3C Trace Context asks
     * implementations to propagate.
     */
    private static final Pattern STATE = Pattern.compile("[ -~]{1,512}");

    /** CloudEvents extension with the {@link ProductVersion} of the writer. */
    private static final String VERSION = "ce_qonnectversion";

    /**
     * CloudEvents extension with the revision of the record formats that the writer knows. The version cannot tell
     * that, because all releases before 0.1.0 have the same one. They lack this header.
     */
    private static final String REVISION = "ce_qonnectrevision";

    /** Revision 1 has {@code spread} and {@code data}, and revision 2 has {@code overrides}. */
    public static final int CURRENT_REVISION = 2;

    /** The types of record whose readers must know the writer's revision. */
    private static final Set<String> WITH_REVISION = Set.of("io.qonnect.spec.v1", "io.qonnect.decision.v1");

    private static final String SOURCE = "ce_source";
    private static final String SOURCE_PREFIX = "qonnect/";

    private static final Pattern TRACE = Pattern.compile("00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Limit for a header with a list of names: enough for a thousand of the longest. */
    private static final int MAX_NAMES_BYTES = 64 * 1024;

    private RecordHeaders() {}

    /**
     * Returns the headers of a record, in order.
     *
     * @param type such as {@code io.qonnect.decision.v1}
     * @param source the process that writes the record, such as {@code lead-1}
     * @param id unique within the source, even across restarts
     * @param time when the event happened
     * @param trace trace context of the record that caused this one; null = a new trace begins
     */
    public static Map<String, String> of(String type, String source, String id, Instant time, @Nullable String trace) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("ce_specversion", "1.0");
        headers.put("ce_type", type);
        headers.put(SOURCE, SOURCE_PREFIX + source);
        headers.put("ce_id", id);
        headers.put("ce_time", time.toString());
        headers.put(VERSION, ProductVersion.CURRENT);
        if (WITH_REVISION.contains(type)) {
            headers.put(REVISION, Integer.toString(CURRENT_REVISION));
        }
        headers.put("content-type", "application/json");
        String[] context = (trace == null ? newTrace() : trace).split(" ", 2);
        headers.put(TRACEPARENT, context[0]);
        if (context.length > 1) {
            headers.put(TRACESTATE, context[1]);
        }
        return headers;
    }

    /** Adds headers to those of a Kafka record. */
    public static void addTo(Headers target, Map<String, String> headers) {
        headers.forEach((k, v) -> target.add(k, v.getBytes(StandardCharsets.UTF_8)));
    }

    /** The valid trace of a record, if it has one. */
    public static Optional<String> trace(Headers headers) {
        Header header = headers.lastHeader(TRACEPARENT);
        if (header == null || header.value() == null || header.value().length != 55) {
            return Optional.empty();
        }
        String text = new String(header.value(), StandardCharsets.US_ASCII);
        if (!TRACE.matcher(text).matches()) {
            return Optional.empty();
        }
        String state = traceState(headers);
        return Optional.of(STATE.matcher(state).matches() ? text + " " + state : text);
    }

    private static String traceState(Headers headers) {
        StringJoiner state = new StringJoiner(",");
        for (Header header : headers.headers(TRACESTATE)) {
            if (header.value() != null) {
                state.add(new String(header.value(), StandardCharsets.US_ASCII));
            }
        }
        return state.toString();
    }

    /**
     * Returns the version of QONNECT that wrote a record; empty for other writers and for versions that do not set the
     * header.
     */
    public static Optional<String> version(Headers headers) {
        return Optional.ofNullable(headers.lastHeader(VERSION))
                .map(Header::value)
                .map(value -> new String(value, StandardCharsets.US_ASCII));
    }

    /**
     * Whether a release of QONNECT without {@code spread} wrote a record of the topic {@code specs} or
     * {@code decisions}. False for the records of other programs.
     */
    public static boolean isOfEarlierRelease(Headers headers) {
        return revision(headers) == 0;
    }

    /** Returns the revision of the formats that a record's writer knows. Other programs count as current. */
    public static int revision(Headers headers) {
        String source = truncatedValue(headers.lastHeader(SOURCE));
        String revision = Objects.requireNonNullElse(truncatedValue(headers.lastHeader(REVISION)), "0");
        return source != null && source.startsWith(SOURCE_PREFIX) && revision.matches("[0-9]{1,9}")
                ? Integer.parseInt(revision)
                : CURRENT_REVISION;
    }

    /**
     * Returns a new trace that has no span and is not sampled. Its id still correlates all records that have the same
     * cause.
     */
    public static String newTrace() {
        byte[] bytes = new byte[24];
        RANDOM.nextBytes(bytes);
        HexFormat hex = HexFormat.of();
        return "00-" + hex.formatHex(bytes, 0, 16) + "-" + hex.formatHex(bytes, 16, 24) + "-00 " + UNRECORDED;
    }

    /** Reads the author, the expected generation and the owner from the headers of an untrusted record. */
    public static ChangeHeaders change(Headers headers) {
        Header restored = headers.lastHeader(ChangeHeaders.RESTORED_TO);
        String expected = truncatedValue(headers.lastHeader(ChangeHeaders.EXPECTED_GENERATION));
        return new ChangeHeaders(
                truncatedValue(headers.lastHeader(ChangeHeaders.AUTHOR)),
                expected == null ? null : new ExpectedGeneration(expected),
                truncatedValue(headers.lastHeader(ChangeHeaders.OWNER)),
                "true".equals(truncatedValue(headers.lastHeader(ChangeHeaders.TAKE_OVER))),
                new ChangeHeaders.Offers(
                        names(headers.lastHeader(ChangeHeaders.GIVERS)),
                        names(headers.lastHeader(ChangeHeaders.LEAVING))),
                restored == null ? null : names(restored),
                entries(headers.lastHeader(ChangeHeaders.NEED_CONSENT))
                        .filter(host -> Stream.of(host.split("\\.", -1)).allMatch(DnsLabel::is))
                        .toList(),
                "true".equals(truncatedValue(headers.lastHeader(ChangeHeaders.ROLLBACK))),
                "true".equals(truncatedValue(headers.lastHeader(ChangeHeaders.AT_ONCE))));
    }

    /** Decodes a list of names that commas separate. Anything that is not a name is left out. */
    private static List<String> names(@Nullable Header header) {
        return entries(header).filter(DnsLabel::is).toList();
    }

    private static Stream<String> entries(@Nullable Header header) {
        byte[] value = header == null || header.value() == null ? new byte[0] : header.value();
        String text = new String(value, 0, Math.min(value.length, MAX_NAMES_BYTES), StandardCharsets.UTF_8);
        return Stream.of(text.split(",", -1));
    }

    /**
     * Decodes only the start of a header: enough to detect an overlong author name, at up to four bytes per character.
     */
    private static @Nullable String truncatedValue(@Nullable Header header) {
        if (header == null) {
            return null;
        }
        byte[] value = header.value() == null ? new byte[0] : header.value();
        return new String(
                value, 0, Math.min(value.length, 4 * (AuthorNameSanitizer.MAX_LENGTH + 1)), StandardCharsets.UTF_8);
    }
}
