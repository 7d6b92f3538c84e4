package io.qonnect.cli.page;

import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.text.DisplayFormatter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the output of {@code qonnect advise}. */
public final class AdviceFormatter {
    private static final String INDENT = "    ";

    private AdviceFormatter() {}

    /**
     * Returns a numbered paragraph for each piece of advice.
     *
     * @param connection the options that make a command act on the federation that was read
     */
    public static String text(List<Advice> items, boolean withPreview, String connection) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> entry(i + 1, items.get(i), withPreview, connection))
                .collect(Collectors.joining("\n"));
    }

    private static String entry(int rank, Advice advice, boolean withPreview, String connection) {
        String number = rank + ". ";
        return number
                + " ".repeat(Math.max(0, INDENT.length() - number.length()))
                + WhatIfAnswerFormatter.wrapped(advice.title() + ".", INDENT).stripLeading()
                + WhatIfAnswerFormatter.wrapped(advice.detail(), INDENT)
                + WhatIfAnswerFormatter.wrapped(advice.change(), INDENT)
                + advice.commands().stream()
                        .map(command -> INDENT + "  " + DisplayFormatter.plain(command) + connection + "\n")
                        .collect(Collectors.joining())
                + (withPreview ? preview(advice) : "");
    }

    private static String preview(Advice advice) {
        String text = "\n" + WhatIfAnswerFormatter.details(advice.preview(), true);
        return text.lines()
                .map(line -> (line.isEmpty() ? "" : INDENT + line) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the closing sentences, which say how much was examined. */
    public static String summary(AdviceReport report) {
        String asked = DisplayFormatter.count(report.examined(), "question");
        return Stream.concat(
                        Stream.of(
                                report.items().isEmpty()
                                        ? "No advice from " + asked + "."
                                        : "From " + asked + ". Nothing was changed."),
                        report.remarks().stream())
                .collect(Collectors.joining(" "));
    }
}
