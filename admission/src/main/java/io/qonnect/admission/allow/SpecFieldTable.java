package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The classes of the top-level fields of one type of spec, with the scan that each field needs. A field that the table
 * lacks, as one of a newer Kubernetes, needs an entry in the list {@code fields}.
 */
public final class SpecFieldTable {
    private final String prefix;
    private final Map<String, Row> rows = new TreeMap<>();

    private record Row(FieldClass fieldClass, BiConsumer<JsonNode, NeedCollector> scan) {}

    /** Creates an empty table. Its fields are called {@code PREFIX.FIELD} in the list {@code fields}. */
    SpecFieldTable(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the class of each field, sorted by name. */
    public Map<String, FieldClass> classes() {
        Map<String, FieldClass> classes = new TreeMap<>();
        rows.forEach((field, row) -> classes.put(field, row.fieldClass()));
        return classes;
    }

    /** Adds fields that need no scan. Their names are separated by white space. */
    SpecFieldTable harmless(String fields) {
        for (String field : fields.strip().split("\\s+", -1)) {
            rows.put(field, new Row(FieldClass.Harmless, (value, needs) -> {}));
        }
        return this;
    }

    SpecFieldTable byList(String field, BiConsumer<JsonNode, NeedCollector> scan) {
        rows.put(field, new Row(FieldClass.ByList, scan));
        return this;
    }

    /** Adds a field that needs its own name in the list {@code fields}, unless it has one of the ordinary values. */
    SpecFieldTable byName(String field, String risk, String... ordinary) {
        List<String> ordinaryValues = List.of(ordinary);
        return byList(field, (value, needs) -> {
            if (!ordinaryValues.contains(value.path(0).asText(value.asText())) || value.size() > 1) {
                needs.add(need(field, value, risk));
            }
        });
    }

    SpecFieldTable refused(String field, String risk) {
        return refused(field, risk, false);
    }

    SpecFieldTable refused(String field, String risk, boolean inEveryRelease) {
        rows.put(
                field,
                new Row(
                        FieldClass.Refused,
                        (value, needs) -> needs.add(Need.refused(prefix + "." + field, "has " + field, risk)
                                .withValue(value)
                                .inEveryRelease(inEveryRelease))));
        return this;
    }

    void scan(JsonNode spec, NeedCollector needs) {
        for (Map.Entry<String, JsonNode> field : spec.properties()) {
            Row row = rows.get(field.getKey());
            if (!isSet(field.getValue())) {
                continue;
            }
            if (row == null) {
                needs.add(need(field.getKey(), field.getValue(), "the effect of this field is not known"));
            } else {
                row.scan().accept(field.getValue(), needs);
            }
        }
    }

    private Need need(String field, JsonNode value, String risk) {
        return Need.of(Allowance.Fields, prefix + "." + field, "has the field " + SafeText.quoted(field), risk)
                .withValue(value);
    }

    /** Whether a value differs from the zero value of its type. Charts often print the zero values of unused settings. */
    static boolean isSet(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY, OBJECT -> !value.isEmpty();
            case BOOLEAN -> value.booleanValue();
            case NUMBER -> value.doubleValue() != 0;
            default -> !value.asText("").isEmpty();
        };
    }
}
