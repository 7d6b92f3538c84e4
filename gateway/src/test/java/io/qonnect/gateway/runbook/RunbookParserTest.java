package io.qonnect.gateway.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.gateway.runbook.RunbookArticle.Block;
import io.qonnect.gateway.runbook.RunbookArticle.Span;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunbookParserTest {
    private final List<RunbookArticle> packaged = RunbookParser.readPackaged();

    @Test
    void splitsAnEntryIntoBlocksAndStyledText() {
        RunbookArticle article = RunbookParser.parse("""
                # Title

                ## Clusters

                ### A cluster is lost

                **Do:** run `a *b*`, see
                [that](#other) or [this](moves.md#data). <b>

                - one
                  item
                - two

                | cause | do |
                |---|---|
                | none | wait |

                    first
                      second
                """).get(0);

        assertThat(List.of(article.anchor(), article.section())).containsExactly("a-cluster-is-lost", "Clusters");
        assertThat(article.blocks())
                .extracting(Block::kind, block -> block.rows().size())
                .containsExactly(
                        tuple(Block.Kind.paragraph, 1),
                        tuple(Block.Kind.list, 2),
                        tuple(Block.Kind.table, 2),
                        tuple(Block.Kind.commands, 1));
        assertThat(spans(article.blocks().get(0)))
                .contains(
                        new Span(Span.Style.strong, "Do:", null),
                        new Span(Span.Style.code, "a *b*", null),
                        new Span(Span.Style.entry, "that", "other"),
                        new Span(Span.Style.manual, "this", "docs/moves.md#data"),
                        new Span(Span.Style.plain, ". <b>", null));
        assertThat(spans(article.blocks().get(3))).extracting(Span::text).containsExactly("first\n  second");
    }

    @Test
    void thePackagedRunbookHasTheEntryOfEveryFinding() {
        assertThat(packaged)
                .allMatch(article -> !article.blocks().isEmpty())
                .extracting(RunbookArticle::heading)
                .containsAll(Stream.of(RunbookEntry.values())
                        .map(RunbookEntry::heading)
                        .toList());
    }

    @Test
    void noMarkdownIsLeftInTheTextOfThePackagedRunbook() {
        assertThat(packaged.stream()
                        .flatMap(article -> article.blocks().stream())
                        .filter(block -> block.kind() != Block.Kind.commands)
                        .flatMap(RunbookParserTest::spans))
                .filteredOn(span -> span.style() != Span.Style.code)
                .extracting(Span::text)
                .isNotEmpty()
                .noneMatch(Pattern.compile("[`*|#]|]\\(|^\\d+\\. ").asPredicate());
    }

    private static Stream<Span> spans(Block block) {
        return block.rows().stream().flatMap(List::stream).flatMap(cell -> cell.spans().stream());
    }
}
