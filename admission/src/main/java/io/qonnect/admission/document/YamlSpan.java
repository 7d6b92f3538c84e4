package io.qonnect.admission.document;

import io.qonnect.kb.problem.ProblemCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * The characters that a value takes in a YAML text, for programs that change a file and keep its comments. Aliases are not
 * followed.
 *
 * @param start the index of the first character, which may be that of an anchor or a tag
 * @param end the index after the last character that is not white space
 * @param text the content of a scalar; empty for other forms
 * @param children the items of a list, or the keys and values of an object in turn
 */
public record YamlSpan(Form form, int start, int end, String text, List<YamlSpan> children) {
    /** The ways in which a value is written. A flow is in braces or brackets, and a block is indented. */
    public enum Form {
        Scalar,
        Alias,
        BlockObject,
        FlowObject,
        BlockList,
        FlowList
    }

    /** A key of an object with its value. */
    public record Field(YamlSpan key, YamlSpan value) {}

    public YamlSpan {
        children = List.copyOf(children);
    }

    /**
     * Returns the text of a file as the parser sees it: without byte order marks, and with a final line break.
     *
     * @param file one that {@link StrictDocumentParser} accepts
     */
    public static String decode(byte[] file) {
        return TextDecoder.decode(file, new ProblemCollector()).orElseThrow();
    }

    /**
     * Returns the documents that are objects or lists.
     *
     * @param text one that {@link StrictDocumentParser} accepts as YAML
     */
    public static List<YamlSpan> documents(String text) {
        // the parser counts code points, of which some take two characters
        int[] indexes = IntStream.rangeClosed(0, text.length())
                .filter(i -> i == text.length() || !Character.isLowSurrogate(text.charAt(i)))
                .toArray();
        Deque<CollectionStartEvent> open = new ArrayDeque<>();
        Deque<List<YamlSpan>> levels = new ArrayDeque<>();
        levels.push(new ArrayList<>());
        for (Event event : YamlDocumentParser.events(text)) {
            int start = index(indexes, event.getStartMark());
            int end = index(indexes, event.getEndMark());
            switch (event.getEventId()) {
                case MappingStart, SequenceStart -> {
                    open.push((CollectionStartEvent) event);
                    levels.push(new ArrayList<>());
                }
                case MappingEnd, SequenceEnd -> {
                    CollectionStartEvent opening = open.pop();
                    List<YamlSpan> children = levels.pop();
                    // the parser ends a block where the next value begins, after any comments
                    int last = opening.isFlow() ? end : children.getLast().end();
                    levels.element()
                            .add(new YamlSpan(
                                    form(opening), index(indexes, opening.getStartMark()), last, "", children));
                }
                case Scalar ->
                    levels.element()
                            .add(new YamlSpan(
                                    Form.Scalar,
                                    start,
                                    start
                                            + text.substring(start, end)
                                                    .stripTrailing()
                                                    .length(),
                                    ((ScalarEvent) event).getValue(),
                                    List.of()));
                case Alias -> levels.element().add(new YamlSpan(Form.Alias, start, end, "", List.of()));
                case StreamStart, StreamEnd, DocumentStart, DocumentEnd, Comment -> {}
            }
        }
        return levels.pop().stream()
                .filter(document -> document.form() != Form.Scalar)
                .toList();
    }

    private static int index(int[] indexes, Optional<Mark> mark) {
        return indexes[mark.orElseThrow().getIndex()];
    }

    private static Form form(CollectionStartEvent opening) {
        if (opening.getEventId() == Event.ID.MappingStart) {
            return opening.isFlow() ? Form.FlowObject : Form.BlockObject;
        }
        return opening.isFlow() ? Form.FlowList : Form.BlockList;
    }

    public boolean isObject() {
        return form == Form.BlockObject || form == Form.FlowObject;
    }

    public boolean isList() {
        return form == Form.BlockList || form == Form.FlowList;
    }

    /** Returns the fields of an object as they are written, with merge keys; none for other forms. */
    public List<Field> fields() {
        return IntStream.range(0, isObject() ? children.size() / 2 : 0)
                .mapToObj(i -> new Field(children.get(2 * i), children.get(2 * i + 1)))
                .toList();
    }

    public Optional<Field> field(String name) {
        return fields().stream()
                .filter(field -> field.key().text().equals(name))
                .findFirst();
    }
}
