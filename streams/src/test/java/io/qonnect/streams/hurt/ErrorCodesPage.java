package io.qonnect.streams.hurt;

import io.qonnect.kb.problem.ErrorCodes;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates docs/reference/errors.md from {@link ErrorCodes}. */
final class ErrorCodesPage {
    private static final String HEAD = """
        # Error codes

        QONNECT validates every record that is written to its Kafka topics. A refused record changes nothing, so the version
        that was accepted before stays in force. QONNECT copies the record to the topic `<topic>.dlt` with up to 50 of its
        problems, and an event names them. `./qonnect publish` finds most problems before it sends anything. Each message
        says where the problem is, and how to correct it.

        ## Size limits

        | Subject | Limits |
        |---|---|
        | A record | 1 MiB as written and as JSON, UTF-8, 100,000 lines, 32 levels, 25,000 values, 100 documents |
        | An application | 1 MiB in its normal form, 3 MiB for the largest component, 256 components, 2,000 entries of `connectivity` |
        | Its [encrypted](../tasks/encrypt-secrets.md) Secrets | 1,000 values. They count towards the 1 MiB as they are stored: a third longer, and about 500 bytes more each |

        Kafka limits only the compressed size of a record, so Streams, leads and the gateway unpack about 8 MiB at a time. A backlog of records that unpack
        to 20 MiB each is refused like any other. Kafka's client unpacks each record whole, however, and a much larger one can exhaust the heap.
        Give untrusted users [the gateway](api.md), or set `compression.type=uncompressed` on the topics that they write: the broker then refuses every
        batch that unpacks to more than the topic's `max.message.bytes`.

        ## Codes

        PVC stands for PersistentVolumeClaim.

        <!-- Generated from ErrorCodes.java; edit the text there. -->

        | Code | Meaning | What to do |
        |---|---|---|
        """;

    private ErrorCodesPage() {}

    /** Returns all declared codes. The name of each constant is its value. */
    static List<String> codes() {
        return fields().map(Field::getName).toList();
    }

    static String text() {
        return fields().map(field -> {
                    ErrorCodes.Doc doc = field.getAnnotation(ErrorCodes.Doc.class);
                    return "| `" + field.getName() + "` | " + doc.meaning() + " | " + doc.remedy() + " |\n";
                })
                .collect(Collectors.joining("", HEAD, ""));
    }

    private static Stream<Field> fields() {
        return Stream.of(ErrorCodes.class.getFields()).sorted(Comparator.comparing(Field::getName));
    }
}
