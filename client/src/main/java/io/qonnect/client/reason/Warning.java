package io.qonnect.client.reason;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a user should know about a valid change. Warnings are made by {@link WarningCode#of}, and put into words only where they are shown.
 *
 * @param values one for each placeholder of the code
 * @param application the application concerned, if the command does not name it; else null
 */
public record Warning(
        WarningCode code, List<String> values, @Nullable String application) {
    public Warning {
        values = List.copyOf(values);
        if (values.size() != code.placeholders().size()) {
            throw new IllegalArgumentException(code + " needs " + code.placeholders() + ", but got " + values);
        }
    }

    public static List<String> texts(List<Warning> warnings) {
        return warnings.stream().map(Warning::text).toList();
    }

    public Warning about(String otherApplication) {
        return new Warning(code, values, otherApplication);
    }

    /** Says what is the case. */
    public String summary() {
        return Template.fill(code.summary, code.placeholders(), values);
    }

    /** Says what to do if that is not wanted. */
    public String remedy() {
        return Template.fill(code.remedy, code.placeholders(), values);
    }

    /** Returns the {@link #text} without its label. */
    public String message() {
        return code.form.hasRemedy ? summary() + " " + remedy() : summary();
    }

    /** Returns the line that the command line prints and the API returns. */
    @JsonValue
    public String text() {
        String label =
                application != null ? "Warning for " + application + ": " : code.form.hasLabel ? "Warning: " : "";
        return label + message();
    }
}
