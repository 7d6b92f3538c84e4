package io.qonnect.gateway.runbook;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.gateway.runbook.RunbookArticle.Block;
import io.qonnect.gateway.runbook.RunbookArticle.Cell;
import io.qonnect.gateway.runbook.RunbookArticle.Span;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits the runbook into its entries. The parser knows only the Markdown that the runbook uses; {@code RunbookParserTest}
 * fails if the runbook has any other.
 */
public final class RunbookParser {
    /** The build copies docs/runbook.md to this place on the class path. */
    private static final String RESOURCE = "/runbook.md";

    private static final Pattern STYLED = Pattern.compile(
            "`(?<code>[^`]+)`|\\*\\*(?<strong>[^*]+)\\*\\*|\\*(?<emphasis>[^*]+)\\*|\\[(?<label>[^]]+)]\\((?<target>[^)]+)\\)");

    private RunbookParser() {}

    /** Returns the entries of the runbook that is packaged with the gateway. */
    public static List<RunbookArticle> readPackaged() {
        try (InputStream in = RunbookParser.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("The gateway needs " + RESOURCE + ", which is not on the class path.");
            }
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static List<RunbookArticle> parse(String markdown) {
        List<RunbookArticle> articles = new ArrayList<>();
        for (String section : parts(markdown, "## ")) {
            for (String entry : parts(section, "### ")) {
                List<Block> blocks = Stream.of(entry.split("\\R{2,}", -1))
                        .skip(1)
                        .filter(text -> !text.isBlank())
                        .map(RunbookParser::block)
                        .toList();
                String heading = firstLine(entry);
                articles.add(new RunbookArticle(RunbookEntry.anchor(heading), heading, firstLine(section), blocks));
            }
        }
        return List.copyOf(articles);
    }

    /** Returns the text after each heading of one level, beginning with the heading's own words. */
    private static List<String> parts(String text, String headingMark) {
        return Stream.of(text.split("(?m)^" + headingMark, -1)).skip(1).toList();
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("").strip();
    }

    private static Block block(String text) {
        if (text.startsWith("    ")) {
            Span commands = new Span(Span.Style.plain, text.stripTrailing().stripIndent(), null);
            return new Block(Block.Kind.commands, List.of(List.of(new Cell(List.of(commands)))));
        }
        if (text.startsWith("- ")) {
            return new Block(
                    Block.Kind.list,
                    parts(text, "- ").stream().map(item -> List.of(cell(item))).toList());
        }
        if (text.startsWith("|")) {
            return new Block(
                    Block.Kind.table,
                    text.lines()
                            .filter(line -> !line.startsWith("|-"))
                            .map(line -> Stream.of(line.substring(1, line.lastIndexOf('|'))
                                            .split("\\|", -1))
                                    .map(RunbookParser::cell)
                                    .toList())
                            .toList());
        }
        return new Block(Block.Kind.paragraph, List.of(List.of(cell(text))));
    }

    private static Cell cell(String markdown) {
        String text = markdown.strip().replaceAll("\\s+", " ");
        List<Span> spans = new ArrayList<>();
        int end = 0;
        for (Matcher styled = STYLED.matcher(text); styled.find(); end = styled.end()) {
            spans.add(new Span(Span.Style.plain, text.substring(end, styled.start()), null));
            spans.add(span(styled));
        }
        spans.add(new Span(Span.Style.plain, text.substring(end), null));
        return new Cell(spans.stream().filter(span -> !span.text().isEmpty()).toList());
    }

    private static Span span(Matcher styled) {
        for (Span.Style style : List.of(Span.Style.code, Span.Style.strong, Span.Style.emphasis)) {
            if (styled.group(style.name()) != null) {
                return new Span(style, styled.group(style.name()), null);
            }
        }
        String label = styled.group("label").replace("`", "");
        String target = styled.group("target");
        return target.startsWith("#")
                ? new Span(Span.Style.entry, label, target.substring(1))
                : new Span(Span.Style.manual, label, "docs/" + target);
    }
}
