package io.qonnect.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.jsonpath.CustomColumns;
import io.qonnect.cli.jsonpath.JsonPathTemplate;
import io.qonnect.cli.jsonpath.TextLimit;
import io.qonnect.kb.record.Json;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Gives {@code -o jsonpath=} and {@code -o custom-columns=} to every command that has {@code -o json}. The command prints
 * JSON as usual, and this class stands between it and standard output.
 */
public final class TemplateOutput extends Writer {
    private static final String JSON = "json";
    private static final Pattern FORMAT = Pattern.compile("(jsonpath|custom-columns)(?:=(.*))?", Pattern.DOTALL);

    private final PrintWriter out;
    private final PrintWriter err;
    private final Function<JsonNode, String> template;
    private final TextLimit limit;
    private final StringBuilder pending = new StringBuilder();

    private TemplateOutput(CommandLine command, TextLimit limit, Function<JsonNode, String> template) {
        this.limit = limit;
        this.out = command.getOut();
        this.err = command.getErr();
        this.template = template;
    }

    /** Lets a command and its subcommands accept the formats, as other names of {@code json}. */
    public static void addFormats(CommandLine command) {
        outputOption(command).ifPresent(option -> addFormats(command, option.type()));
        command.getSubcommands().values().forEach(TemplateOutput::addFormats);
    }

    private static <T> void addFormats(CommandLine command, Class<T> formats) {
        List<T> known = Arrays.asList(formats.getEnumConstants());
        command.registerConverter(
                formats,
                text -> known.stream()
                        .filter(format -> format.toString()
                                .equalsIgnoreCase(FORMAT.matcher(text).matches() ? JSON : text))
                        .findFirst()
                        .orElseThrow(() -> new CommandLine.TypeConversionException("expected one of " + known
                                + ", jsonpath=TEMPLATE or custom-columns=TITLE:PATH but was '" + text + "'")));
    }

    private static Optional<OptionSpec> outputOption(CommandLine command) {
        return Optional.ofNullable(command.getCommandSpec().findOption("--output"))
                .filter(option -> option.type().isEnum()
                        && Stream.of(option.type().getEnumConstants())
                                .anyMatch(format -> format.toString().equals(JSON)));
    }

    /** Redirects the output of a parsed command through its template, if it was given one. */
    public static void install(CommandLine command, TextLimit limit) {
        outputOption(command).stream()
                .flatMap(option -> option.originalStringValues().stream())
                .map(FORMAT::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .ifPresent(format -> {
                    String text = Objects.requireNonNullElse(format.group(2), "");
                    command.setOut(new PrintWriter(new TemplateOutput(
                            command,
                            limit,
                            format.group(1).equals("jsonpath")
                                    ? new JsonPathTemplate(text, limit)::render
                                    : columns(
                                            new CustomColumns(text),
                                            limit,
                                            !command.getParseResult().hasMatchedOption("--no-headers")))));
                });
    }

    /** Returns a template that prints the titles once, also when a watch prints many documents. */
    private static Function<JsonNode, String> columns(CustomColumns columns, TextLimit limit, boolean withTitles) {
        AtomicBoolean titlesDue = new AtomicBoolean(withTitles);
        return document -> titlesDue.getAndSet(false)
                ? columns.table(document, limit).text()
                : columns.table(document, limit).rowsOnly();
    }

    @Override
    public void write(char[] text, int from, int length) {
        limit.check((long) pending.length() + length);
        pending.append(text, from, length);
    }

    /** Prints the document that was written last. {@link Console} flushes after each document, and never within one. */
    @Override
    public void flush() {
        String text = pending.toString();
        pending.setLength(0);
        String printed = Json.tryRead(text.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .filter(JsonNode::isContainerNode)
                .map(template)
                .orElse(text);
        out.print(printed);
        out.flush();
        if (!printed.isEmpty() && !printed.endsWith("\n")) {
            // as in kubectl, scripts get no line break; but the next message must start on a line of its own
            err.println();
            err.flush();
        }
    }

    @Override
    public void close() {
        flush();
    }
}
