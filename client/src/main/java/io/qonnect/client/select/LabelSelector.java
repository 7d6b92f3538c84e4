package io.qonnect.client.select;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.name.LabelSyntax;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A label selector in the text form of Kubernetes, such as {@code team=retail,env in (prod,test),!canary}. All of its
 * requirements must hold. {@code !=} and {@code notin} also hold where the label is absent.
 */
public final class LabelSelector {
    /** The selector without requirements, which matches everything. */
    public static final LabelSelector ALL = new LabelSelector(List.of());

    private static final int MAX_LENGTH = 4096;

    private final List<Requirement> requirements;

    /** A test of one label's value, which is null if the label is absent. */
    private record Requirement(String key, Predicate<@Nullable String> test) {}

    private LabelSelector(List<Requirement> requirements) {
        this.requirements = requirements;
    }

    /**
     * Reads a selector. A blank text matches everything.
     *
     * @throws RequestFailed of the kind Usage if the text is no selector
     */
    public static LabelSelector parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw RequestFailed.usage(
                    "The label selector has " + text.length() + " characters. Use at most " + MAX_LENGTH + ".");
        }
        return text.isBlank() ? ALL : new LabelSelector(new Parser(text).requirements());
    }

    public boolean matches(Map<String, String> labels) {
        return requirements.stream().allMatch(one -> one.test().test(labels.get(one.key())));
    }

    public boolean matchesAll() {
        return requirements.isEmpty();
    }

    /** Reads the tokens of one selector from left to right. */
    private static final class Parser {
        private static final Pattern TOKEN = Pattern.compile("!=|==|[!=<>(),]|[^!=<>(),\\s]+");
        private static final Pattern WORD = Pattern.compile("[^!=<>(),]+");
        private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");
        private static final String END = "";

        private final String text;
        private final List<String> tokens;
        private int position;

        Parser(String text) {
            this.text = text;
            this.tokens = TOKEN.matcher(text).results().map(MatchResult::group).toList();
        }

        List<Requirement> requirements() {
            List<Requirement> all = new ArrayList<>();
            do {
                all.add(requirement());
            } while (skip(","));
            if (!peek().equals(END)) {
                throw expected("a comma or the end");
            }
            return all;
        }

        private Requirement requirement() {
            boolean absent = skip("!");
            String key = peek();
            if (!LabelSyntax.isKey(key)) {
                throw expected("the key of a label");
            }
            position++;
            if (absent || peek().equals(END) || peek().equals(",")) {
                return new Requirement(key, value -> (value == null) == absent);
            }
            return new Requirement(key, restriction());
        }

        private Predicate<@Nullable String> restriction() {
            if (skip("=") || skip("==")) {
                return value()::equals;
            }
            if (skip("!=")) {
                String other = value();
                return value -> !other.equals(value);
            }
            if (skip("in")) {
                Set<String> allowed = values();
                return value -> value != null && allowed.contains(value);
            }
            if (skip("notin")) {
                Set<String> others = values();
                return value -> value == null || !others.contains(value);
            }
            if (skip(">")) {
                return comparison(1);
            }
            if (skip("<")) {
                return comparison(-1);
            }
            throw expected("one of =, ==, !=, in, notin, > and <");
        }

        private Predicate<@Nullable String> comparison(int sign) {
            if (!INTEGER.matcher(peek()).matches()) {
                throw expected("a whole number");
            }
            long limit = Long.parseLong(value());
            return value -> value != null
                    && INTEGER.matcher(value).matches()
                    && Long.signum(Long.parseLong(value) - limit) == sign;
        }

        private Set<String> values() {
            if (!skip("(")) {
                throw expected("values in parentheses");
            }
            Set<String> values = new HashSet<>();
            do {
                values.add(value());
            } while (skip(","));
            if (!skip(")")) {
                throw expected("a comma or )");
            }
            return values;
        }

        /** Reads a value, which may be empty. */
        private String value() {
            String word = peek();
            if (!WORD.matcher(word).matches()) {
                return "";
            }
            if (!LabelSyntax.isValue(word)) {
                throw expected("a value of at most " + LabelSyntax.WORD_RULE + ",");
            }
            position++;
            return word;
        }

        private String peek() {
            return position < tokens.size() ? tokens.get(position) : END;
        }

        private boolean skip(String token) {
            boolean found = peek().equals(token);
            position += found ? 1 : 0;
            return found;
        }

        private RequestFailed expected(String what) {
            return RequestFailed.usage("The label selector " + SafeText.quoted(text)
                    + (peek().equals(END) ? " ends" : " has " + SafeText.quoted(peek())) + " where " + what
                    + " must stand. Write it like team=retail,env in (prod,test),!canary.");
        }
    }
}
