package io.qonnect.gateway.runbook;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the runbook.
 *
 * @param anchor the name by which findings and other entries refer to it
 * @param section the heading under which the runbook lists it
 */
public record RunbookArticle(String anchor, String heading, String section, List<Block> blocks) {
    /**
     * A paragraph, a list, a table or lines of commands.
     *
     * @param rows the items of a list, or the rows of a table with its head first; the other kinds have one row. Only the
     *     rows of a table have several cells
     */
    public record Block(Kind kind, List<List<Cell>> rows) {
        public enum Kind {
            paragraph,
            list,
            table,
            commands
        }
    }

    /** Running text. */
    public record Cell(List<Span> spans) {}

    /**
     * A piece of text in one style.
     *
     * @param target the anchor of an entry, or the file of a page of the manual; null for the other styles
     */
    public record Span(Style style, String text, @Nullable String target) {
        public enum Style {
            plain,
            code,
            strong,
            emphasis,
            entry,
            manual
        }
    }
}
