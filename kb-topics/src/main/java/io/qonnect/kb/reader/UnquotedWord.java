package io.qonnect.kb.reader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;

/**
 * An unquoted word in a manifest that kubectl (YAML 1.1) and YAML 1.2 read differently: {@code yes}, {@code 1_000},
 * {@code 0400}. It is kept as text until the type of its field is known.
 */
public final class UnquotedWord extends TextNode {
    private static final long serialVersionUID = 1L;

    private final JsonNode older;
    private final boolean text;

    /**
     * @param older its value for kubectl, which is no text
     * @param text whether it is text for YAML 1.2
     */
    UnquotedWord(String word, JsonNode older, boolean text) {
        super(word);
        this.older = older;
        this.text = text;
    }

    /** Whether it may stand where text must be. */
    public boolean isText() {
        return text;
    }

    /** Returns the value that kubectl reads: a boolean or a number. */
    public JsonNode older() {
        return older;
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
