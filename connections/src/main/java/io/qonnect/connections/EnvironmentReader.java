package io.qonnect.connections;

import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of a process from environment variables. A blank variable counts as not set. A wrong value adds a
 * problem and yields the default, so that the process can report all problems at once.
 */
public final class EnvironmentReader {
    private final Map<String, String> environment;
    private final List<String> problems;

    /**
     * Creates a reader.
     *
     * @param problems receives one sentence for each wrong variable
     */
    public EnvironmentReader(Map<String, String> environment, List<String> problems) {
        this.environment = environment;
        this.problems = problems;
    }

    public Optional<String> optional(String variable) {
        return Optional.ofNullable(environment.get(variable)).map(String::strip).filter(text -> !text.isEmpty());
    }

    /**
     * Returns a variable that must be set.
     *
     * @param expected completes the sentence "it must be ..."
     */
    public Optional<String> required(String variable, String expected) {
        if (optional(variable).isEmpty()) {
            problems.add(variable + " is not set; it must be " + expected + ".");
        }
        return optional(variable);
    }

    /**
     * Returns the parsed value of a variable; empty = the variable is not set, or is wrong.
     *
     * @param expected completes the sentence "it must be ..."
     * @param parser returns empty for a wrong value
     */
    public <T> Optional<T> parse(String variable, String expected, Function<String, Optional<T>> parser) {
        Optional<String> text = optional(variable);
        Optional<T> value = text.flatMap(parser);
        if (text.isPresent() && value.isEmpty()) {
            problems.add(variable + " is " + SafeText.quoted(text.get()) + "; it must be " + expected + ".");
        }
        return value;
    }

    public long number(String variable, long min, long max, long otherwise) {
        return parse(
                        variable,
                        "a whole number from " + min + " to " + max,
                        text -> Optional.of(text)
                                .filter(digits -> digits.matches("[0-9]{1,18}"))
                                .map(Long::parseLong)
                                .filter(number -> number >= min && number <= max))
                .orElse(otherwise);
    }

    public Optional<String> dnsLabel(String variable) {
        return parse(
                variable,
                "a DNS label: 1 to 63 of a-z, 0-9 and '-'",
                text -> Optional.of(text).filter(DnsLabel::is));
    }

    public Optional<Path> path(String variable) {
        return path(variable, "a path", any -> true);
    }

    /** Returns the path in a variable, if it passes a check, such as {@code Files::isDirectory}. */
    public Optional<Path> path(String variable, String expected, Predicate<Path> check) {
        return parse(variable, expected, text -> {
            try {
                return Optional.of(Path.of(text)).filter(check);
            } catch (InvalidPathException reportedByParse) {
                return Optional.empty();
            }
        });
    }

    /** Returns the name of this QONNECT installation, which all of its processes must agree on. */
    public String systemId() {
        return dnsLabel("QONNECT_SYSTEM_ID").orElse("qonnect");
    }

    /** Returns the file that exists while the process is ready; null = none. */
    public @Nullable Path readyFile() {
        return path("QONNECT_READY_FILE").orElse(null);
    }
}
