package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads YAML from parser events, so that all rules are checked before any object is built. */
final class YamlDocumentParser {
    private final ProblemCollector problems;
    private final int maxDocuments;
    private final ManifestSection manifests;
    private final boolean secret;
    private final List<LocatedValue> documents = new ArrayList<>();
    private DocumentTreeBuilder tree;
    private int startLine;
    private int startColumn;
    private boolean stopped;

    private YamlDocumentParser(ProblemCollector problems, int maxDocuments, ManifestSection manifests, boolean secret) {
        this.secret = secret;
        this.problems = problems;
        this.maxDocuments = maxDocuments;
        this.manifests = manifests;
        this.tree = new DocumentTreeBuilder(problems, manifests, secret);
    }

    /** Parses the documents of a text, skipping null documents. */
    static List<LocatedValue> read(
            String text, int maxDocuments, ManifestSection manifests, ProblemCollector problems) {
        YamlDocumentParser reader =
                new YamlDocumentParser(problems, maxDocuments, manifests, SecretDetector.mayBeIn(text));
        try {
            for (Event event : events(text)) {
                reader.handleEvent(event);
                if (reader.stopped || reader.tree.stopped()) {
                    break;
                }
            }
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(m -> m.getLine() + 1).orElse(0);
            int column = e.getProblemMark().map(m -> m.getColumn() + 1).orElse(0);
            problems.add(YamlSyntaxErrorExplainer.at(text, line, column, String.valueOf(e.getProblem())));
        } catch (ReaderException e) {
            problems.add(YamlSyntaxErrorExplainer.ofCharacter(text, e.getCodePoint()));
        } catch (YamlEngineException e) {
            problems.add(YamlSyntaxErrorExplainer.at(text, 0, 0, String.valueOf(e.getMessage())));
        } catch (IndexOutOfBoundsException | IllegalArgumentException | NullPointerException e) {
            // a bug in the parser, triggered by the input: reject the input and keep the process running
            problems.add(YamlSyntaxErrorExplainer.at(text, 0, 0, "the parser gave up"));
        }
        return reader.documents;
    }

    /** Returns the parser events of a text. Parsing is lazy, so syntax errors are thrown during iteration. */
    static Iterable<Event> events(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                // the buffer holds the whole text, because the parser fails when a refill splits a surrogate pair
                .setBufferSize(text.length() + 16)
                .build();
        return new Parse(settings).parseString(text);
    }

    private void handleEvent(Event event) {
        switch (event.getEventId()) {
            case DocumentStart -> startDocument((DocumentStartEvent) event);
            case DocumentEnd -> endDocument();
            case MappingStart -> startCollection((CollectionStartEvent) event);
            case SequenceStart -> startCollection((CollectionStartEvent) event);
            case MappingEnd, SequenceEnd -> tree.end();
            case Scalar -> scalar((ScalarEvent) event);
            case Alias -> alias((AliasEvent) event);
            case StreamStart, StreamEnd, Comment -> {}
        }
    }

    private void startDocument(DocumentStartEvent event) {
        tree = new DocumentTreeBuilder(problems, manifests, secret);
        event.getSpecVersion()
                .filter(v -> v.getMajor() != 1 || v.getMinor() != 2)
                .ifPresent(v -> tree.add(
                        ErrorCodes.YAML_VERSION,
                        line(event),
                        column(event),
                        "says YAML " + v.getMajor() + "." + v.getMinor(),
                        "only YAML 1.2 is read",
                        "Remove the %YAML line"));
        startLine = line(event);
        startColumn = column(event);
    }

    /** Finishes a document. Empty documents are skipped, because many tools end their output with {@code ---}. */
    private void endDocument() {
        LocatedValue document = tree.document();
        if (document.value().isNull()) {
            return;
        }
        if (documents.size() < maxDocuments) {
            documents.add(document);
            return;
        }
        tree.add(
                ErrorCodes.YAML_DOCUMENTS,
                startLine,
                startColumn,
                "is document number " + (maxDocuments + 1) + " of the text",
                "at most " + maxDocuments + " may be given",
                "Give each its own record or file");
        stopped = true;
    }

    private void startCollection(CollectionStartEvent event) {
        int line = line(event);
        int column = column(event);
        boolean isObject = event.getEventId() == Event.ID.MappingStart;
        checkAnchor(event);
        event.getTag()
                .filter(tag -> !(tree.isInManifest() && tag.equals((isObject ? Tag.MAP : Tag.SEQ).getValue())))
                .ifPresent(tag -> refuseTag(event, tag));
        if (tree.expectsKey()) {
            refuseKey(line, column, "is a list or an object");
            stopped = true;
        } else if (isObject) {
            tree.startObject(line, column, anchor(event));
        } else {
            tree.startArray(line, column, anchor(event));
        }
    }

    private void scalar(ScalarEvent event) {
        checkAnchor(event);
        KubectlCompatibilityCheck.checkScalar(tree, event, line(event), column(event));
        if (tree.expectsKey()) {
            event.getTag().ifPresent(tag -> refuseTag(event, tag));
            key(event);
            tree.anchorKey(anchor(event), event.getValue(), line(event), column(event));
            return;
        }
        Optional<JsonNode> value = value(event);
        tree.scalar(value.orElse(NullNode.getInstance()), line(event), column(event), anchor(event));
        if (value.isEmpty()) {
            InvalidNumberReporter.refuse(tree, event.getValue(), line(event), column(event));
        }
    }

    private Optional<JsonNode> value(ScalarEvent event) {
        String text = event.getValue();
        String tag = event.getTag().orElse("");
        if (tag.equals(Tag.STR.getValue()) && tree.isInManifest()) {
            return Optional.of(TextNode.valueOf(text));
        }
        if (!tag.isEmpty()) {
            refuseTag(event, tag);
        }
        if (!event.isPlain()) {
            return Optional.of(TextNode.valueOf(text));
        }
        return YamlCoreSchema.isPlainText(text) || !tree.isInManifest()
                ? YamlCoreSchema.resolve(text)
                : KubectlScalarResolver.inManifest(text);
    }

    private void key(ScalarEvent event) {
        String key = event.getValue();
        int line = line(event);
        int column = column(event);
        boolean merges = event.isPlain() && key.equals("<<");
        if (merges && tree.isInManifest()) {
            tree.mergeKey(line, column);
            return;
        }
        tree.key(key, line, column);
        if (event.isPlain() && key.isEmpty()) {
            refuseKey(line, column, "is missing");
        } else if (merges) {
            tree.add(
                    ErrorCodes.YAML_MERGE_KEY,
                    line,
                    column,
                    "is a merge key",
                    "merge keys are read in manifests only",
                    "Write the fields out");
        } else if (event.isPlain() && tree.isInManifest()) {
            KubectlCompatibilityCheck.checkKey(tree, key, line, column);
        }
    }

    private void alias(AliasEvent event) {
        String name = event.getAlias().getValue();
        int line = line(event);
        int column = column(event);
        Optional<JsonNode> value = tree.anchored(name);
        boolean isInManifest = tree.isInManifest();
        if (!isInManifest || value.isEmpty()) {
            tree.add(
                    ErrorCodes.YAML_ALIAS,
                    line,
                    column,
                    tree.safeMessage(
                            "holds the alias " + SafeText.quoted("*" + name), "holds an alias, as it begins with *"),
                    isInManifest
                            ? "it must name an anchor of a value that is complete before it"
                            : "aliases are read in manifests only",
                    isInManifest
                            ? tree.safeMessage(
                                    "Correct the name, or write the value out",
                                    "Correct the name, or quote the value if it is text")
                            : "Write the value out");
        }
        if (!tree.expectsKey()) {
            tree.alias(name, line, column);
        } else if (value.filter(JsonNode::isTextual).isPresent()) {
            tree.key(value.get().textValue(), line, column);
        } else {
            tree.key(tree.safeMessage(name, "*"), line, column);
            if (value.isPresent()) {
                refuseKey(line, column, "is an alias of no text");
            }
        }
    }

    private void checkAnchor(NodeEvent event) {
        event.getAnchor()
                .filter(anchor -> !tree.isInManifest())
                .ifPresent(anchor -> tree.add(
                        ErrorCodes.YAML_ALIAS,
                        line(event),
                        column(event),
                        tree.safeMessage(
                                "holds the anchor " + SafeText.quoted("&" + anchor.getValue()),
                                "holds an anchor, as it begins with &"),
                        "anchors and aliases are read in manifests only",
                        "Write the value out where it is used"));
    }

    private static @Nullable String anchor(NodeEvent event) {
        return event.getAnchor().map(Anchor::getValue).orElse(null);
    }

    private void refuseTag(Event event, String tag) {
        tree.add(
                ErrorCodes.YAML_TAG,
                line(event),
                column(event),
                tree.safeMessage("holds the tag " + SafeText.quoted(tag), "holds a tag, as it begins with !"),
                "tags are not allowed",
                "Remove the tag; quote the value if it is text");
    }

    private void refuseKey(int line, int column, String found) {
        tree.add(
                ErrorCodes.YAML_KEY,
                line,
                column,
                "has a key that " + found,
                "keys must be text",
                "Write the key as text");
    }

    private static int line(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(-1) + 1;
    }

    private static int column(Event event) {
        return event.getStartMark().map(Mark::getColumn).orElse(-1) + 1;
    }
}
