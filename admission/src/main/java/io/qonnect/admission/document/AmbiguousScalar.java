package io.qonnect.admission.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;

/**
 * An unquoted word in a manifest that kubectl (YAML 1.1) and YAML 1.2 read differently: {@code yes}, {@code 1_000},
 * {@code 0400}. The word is kept as a string until the type of its field is known.
 */
public final class AmbiguousScalar extends TextNode {
    private static final long serialVersionUID = 1L;

    private final JsonNode kubectlValue;
    private final boolean text;

    /**
     * Creates a word with both of its interpretations.
     *
     * @param kubectlValue the boolean or number that kubectl reads
     * @param text whether YAML 1.2 reads the word as a string
     */
    AmbiguousScalar(String word, JsonNode kubectlValue, boolean text) {
        super(word);
        this.kubectlValue = kubectlValue;
        this.text = text;
    }

    /**
     * Whether YAML 1.2 reads the word as a string, so that a string field accepts it: true for {@code yes}, false for
     * {@code 0400}.
     */
    public boolean isText() {
        return text;
    }

    /** Returns the value that kubectl reads: a boolean or a number. */
    public JsonNode kubectlValue() {
        return kubectlValue;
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
