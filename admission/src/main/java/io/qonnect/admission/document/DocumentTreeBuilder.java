package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds a document from parser events within limits: depth {@value #DEPTH}, {@value #VALUES} values, no duplicate
 * keys. Aliases count with the size of their value. Exceeding a limit stops the parser; other problems are collected.
 */
final class DocumentTreeBuilder {
    static final int DEPTH = 32;
    static final int VALUES = 25_000;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ProblemCollector problems;
    private final ManifestSection manifests;
    private final boolean secret;
    private final Deque<ParserStackFrame> open = new ArrayDeque<>();
    private final YamlAnchors anchors = new YamlAnchors();
    private JsonNode root = NullNode.getInstance();
    private SourcePosition rootPosition = new SourcePosition(1, 1);
    private int values;
    private long copied;
    private boolean stopped;

    /**
     * Creates a builder for one document.
     *
     * @param manifests the region that is parsed by kubectl's rules
     * @param secret whether the text may contain a Secret, so that problems must not quote it
     */
    DocumentTreeBuilder(ProblemCollector problems, ManifestSection manifests, boolean secret) {
        this.secret = secret;
        this.problems = problems;
        this.manifests = manifests;
    }

    /** Returns the wording that quotes the input, or the redacted wording if the input may contain a Secret. */
    String safeMessage(String quoting, String redacted) {
        return secret ? redacted : quoting;
    }

    /** Whether parsing must stop, because a limit was exceeded or too many problems were found. */
    boolean stopped() {
        return stopped || problems.isFull();
    }

    LocatedValue document() {
        return LocatedValue.root(root, rootPosition);
    }

    /** Whether the next parser event is the key of an object. */
    boolean expectsKey() {
        ParserStackFrame top = open.peek();
        return top != null && top.expectsKey();
    }

    /** Whether the root value of the document has been parsed completely. */
    boolean complete() {
        return values > 0 && open.isEmpty();
    }

    /** Whether the next value is inside a Kubernetes manifest, where kubectl's more lenient YAML rules apply. */
    boolean isInManifest() {
        List<String> path = new ArrayList<>(ManifestSection.DEPTH);
        Iterator<ParserStackFrame> frames = open.descendingIterator();
        while (frames.hasNext() && path.size() < ManifestSection.DEPTH) {
            path.add(frames.next().currentKey());
        }
        return manifests.has(path);
    }

    void startObject(int line, int column, @Nullable String anchor) {
        start(NODES.objectNode(), line, column, anchor);
    }

    void startArray(int line, int column, @Nullable String anchor) {
        start(NODES.arrayNode(), line, column, anchor);
    }

    private void start(JsonNode node, int line, int column, @Nullable String anchor) {
        SourcePosition position = value(node, line, column);
        if (!isTooDeep(1, line, column)) {
            open.push(new ParserStackFrame(node, position, anchor));
        }
    }

    private boolean isTooDeep(int levels, int line, int column) {
        if (levels > 0 && open.size() + levels > DEPTH) {
            stop(
                    ErrorCodes.TOO_DEEP,
                    line,
                    column,
                    "is nested deeper than " + DEPTH + " levels",
                    "at most " + DEPTH + " levels are read",
                    "Flatten the document");
            return true;
        }
        return false;
    }

    void end() {
        ParserStackFrame closed = open.pop();
        anchors.add(closed.anchor(), closed.node(), closed.place());
        ParserStackFrame above = open.peek();
        if (above != null && above.merges()) {
            merge(above, closed.node(), closed.place());
        }
    }

    void key(String key, int line, int column) {
        checkText(key, line, column);
        SourcePosition first = open.element().key(key, new SourcePosition(line, column));
        if (first != null) {
            add(
                    ErrorCodes.YAML_DUPLICATE_KEY,
                    line,
                    column,
                    "is given twice, on line " + first.line() + " and on line " + line,
                    "each key may be given once",
                    "Remove one of the two");
        }
    }

    /**
     * Remembers a mapping key under its YAML anchor, so that later aliases can refer to it. Does nothing without an
     * anchor.
     */
    void anchorKey(@Nullable String anchor, String key, int line, int column) {
        anchors.add(anchor, NODES.textNode(key), new SourcePosition(line, column));
    }

    /**
     * Notes a YAML merge key ({@code <<}), so that the fields of the next value are copied into the enclosing object.
     */
    void mergeKey(int line, int column) {
        open.element().mergeNext(new SourcePosition(line, column));
    }

    private void merge(ParserStackFrame into, JsonNode value, SourcePosition position) {
        List<ParserStackFrame.MergeSource> objects = new ArrayList<>();
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                objects.add(new ParserStackFrame.MergeSource(
                        value.get(i), position.items().get(i)));
            }
            Collections.reverse(objects); // earlier objects take precedence, so they are merged last
        } else {
            objects.add(new ParserStackFrame.MergeSource(value, position));
        }
        if (objects.stream().allMatch(object -> object.node().isObject())) {
            into.merge(objects);
            return;
        }
        add(
                ErrorCodes.YAML_MERGE_KEY,
                position.line(),
                position.column(),
                "has a merge key that names no object",
                "only the fields of objects can be merged",
                "Write an alias of an object, or a list of them");
        into.merge(List.of());
    }

    void scalar(JsonNode value, int line, int column, @Nullable String anchor) {
        SourcePosition position = value(value, line, column);
        anchors.add(anchor, value, position);
        if (value.isTextual()) {
            checkText(value.textValue(), line, column);
        }
        ParserStackFrame top = open.peek();
        if (top != null && top.merges()) {
            merge(top, value, new SourcePosition(line, column));
        }
    }

    /** Returns the value of an alias; empty when no complete value before it has that anchor. */
    Optional<JsonNode> anchored(String anchor) {
        return anchors.find(anchor).map(YamlAnchors.AnchoredValue::node);
    }

    /** Adds the value that an alias refers to, or null if the anchor is unknown. */
    void alias(String anchor, int line, int column) {
        YamlAnchors.AnchoredValue known = anchors.find(anchor).orElse(null);
        if (known == null) {
            scalar(NullNode.getInstance(), line, column, null);
            return;
        }
        YamlAnchors.Size size = known.size();
        values += size.values() - 1;
        copied += size.characters();
        if (copied > StrictDocumentParser.LIMIT) {
            stop(
                    ErrorCodes.TOO_LARGE,
                    line,
                    column,
                    "is too long once its aliases are written out",
                    "at most " + StrictDocumentParser.LIMIT + " characters may come of them",
                    "Make it smaller");
        }
        SourcePosition position = value(known.node(), line, column);
        if (stopped || isTooDeep(size.depth(), line, column)) {
            return;
        }
        ParserStackFrame top = open.peek();
        if (top != null && top.merges()) {
            merge(top, known.node(), known.place());
        } else {
            position.fields().putAll(known.place().fields());
            position.items().addAll(known.place().items());
        }
    }

    private SourcePosition value(JsonNode value, int line, int column) {
        if (++values > VALUES && !stopped) {
            stop(
                    ErrorCodes.TOO_MANY_VALUES,
                    line,
                    column,
                    "is one value too many",
                    "at most " + VALUES + " values are read",
                    "Split the document");
        }
        ParserStackFrame top = open.peek();
        if (top == null) {
            root = value;
            rootPosition = new SourcePosition(line, column);
            return rootPosition;
        }
        return top.merges() ? new SourcePosition(line, column) : top.put(value, line, column);
    }

    private void checkText(String text, int line, int column) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean pair = Character.isHighSurrogate(c)
                    && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1));
            if (pair) {
                i++;
            } else if (c == 0 || Character.isSurrogate(c)) {
                add(
                        ErrorCodes.ENCODING,
                        line,
                        column,
                        "holds " + SafeText.quoted(String.valueOf(c)),
                        "text must be Unicode" + " without NUL and without lone surrogates",
                        "Remove that character");
                return;
            }
        }
    }

    /** Records a problem at the current path. */
    void add(String code, int line, int column, String found, String allowed, String fix) {
        problems.add(new Problem(code, path(), line, column, found, allowed, fix, null));
    }

    private void stop(String code, int line, int column, String found, String allowed, String fix) {
        add(code, line, column, found, allowed, fix);
        stopped = true;
    }

    private String path() {
        String path = "";
        int belowValues = 0;
        for (Iterator<ParserStackFrame> frames = open.descendingIterator(); frames.hasNext(); ) {
            ParserStackFrame frame = frames.next();
            String key = frame.currentKey();
            if (frame.node().isArray()) {
                path += "[" + Math.max(0, frame.place().items().size() - 1) + "]";
            } else if (!key.isEmpty()) {
                path = secret ? SecretDetector.child(path, key, belowValues > 1) : LocatedValue.child(path, key);
            }
            belowValues += belowValues > 0 || SecretDetector.holdsValues(key) ? 1 : 0;
        }
        return path;
    }
}
