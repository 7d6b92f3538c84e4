package io.qonnect.cli.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One expression, such as {@code .items[?(@.tier=="fog")].cluster}. As in kubectl, a missing field selects nothing. */
public final class JsonPath {
    private static final int MAX_STEPS = 64;

    /** The most values that a step may select. Only a path that repeats values reaches so many. */
    private static final int MAX_SELECTED = 4_000_000;

    private static final String QUOTED = "\"[^\"]*\"|'[^']*'";
    private static final Pattern STEP = Pattern.compile("(?<descent>\\.\\.)(?![.])"
            + "|\\.?\\[\\?\\((?<filter>(?:" + QUOTED + "|[^\"'()]++)*+)\\)]"
            + "|\\.?\\[(?<union>(?:" + QUOTED + "|[^\"'\\[\\]]++)++)]"
            + "|(?:\\.|(?<=\\.\\.))(?<field>(?:\\\\.|[^.\\[\\]{}\\s\\\\,@$]++)++)");
    private static final Pattern FILTER =
            Pattern.compile("\\s*(@(?:" + QUOTED + "|[^\"'=!<>\\s]++)*+)\\s*(?:(==|!=|<=|>=|<|>)\\s*(\\S.*?))?\\s*");
    private static final Pattern MEMBER = Pattern.compile(QUOTED + "|[^,\\s]+");
    private static final String INDEX = "(-?[0-9]{1,9})";
    private static final Pattern SLICE = Pattern.compile(INDEX + "?:" + INDEX + "?(?::([1-9][0-9]{0,8})?)?");

    private interface Step extends Function<JsonNode, Stream<JsonNode>> {}

    private final boolean fromRoot;
    private final List<Step> steps;

    private JsonPath(boolean fromRoot, List<Step> steps) {
        this.fromRoot = fromRoot;
        this.steps = steps;
    }

    /** Reads a path whose braces and first dot may be left out, as {@code --sort-by} and custom columns take it. */
    public static JsonPath parseRelaxed(String text) {
        String bare = text.strip().replaceFirst("^\\{(.*)}$", "$1");
        return parse(bare.matches("[A-Za-z_].*") ? "." + bare : bare);
    }

    /** Reads a path, and throws a {@link RequestFailed} of the kind Usage if the text is none. */
    static JsonPath parse(String text) {
        String path = text.replaceFirst("^[$@]", "");
        List<Step> steps = new ArrayList<>();
        Matcher step = STEP.matcher(path).useTransparentBounds(true);
        for (int at = 0; at < path.length() && !path.equals("."); at = step.end()) {
            if (!step.region(at, path.length()).lookingAt()) {
                throw invalid(text, path.substring(at));
            }
            if (steps.size() == MAX_STEPS) {
                throw RequestFailed.usage("A JSONPath has at most " + MAX_STEPS + " steps.");
            }
            steps.add(step(step, text));
        }
        return new JsonPath(text.startsWith("$"), steps);
    }

    static RequestFailed invalid(String text, String rest) {
        return RequestFailed.usage("The JSONPath " + SafeText.quoted(text) + " cannot be read at "
                + SafeText.quoted(rest) + ". Write it as for kubectl, such as {.items[*].metadata.name}.");
    }

    private static Step step(Matcher step, String text) {
        if (step.group("descent") != null) {
            return JsonPath::withDescendants;
        }
        if (step.group("filter") != null) {
            Predicate<JsonNode> test = filter(step.group("filter"), text);
            return node -> node.valueStream().filter(test);
        }
        if (step.group("union") != null) {
            List<Step> members = MEMBER.matcher(step.group("union"))
                    .results()
                    .map(member -> member(member.group(), text))
                    .toList();
            return node -> members.stream().flatMap(member -> member.apply(node));
        }
        return step.group("field").equals("*") ? JsonNode::valueStream : field(step.group("field"));
    }

    private static Stream<JsonNode> withDescendants(JsonNode node) {
        return Stream.concat(Stream.of(node), node.valueStream().flatMap(JsonPath::withDescendants));
    }

    private static Step field(String escaped) {
        String name = escaped.replaceAll("\\\\(.)", "$1");
        return node -> Stream.ofNullable(node.get(name));
    }

    private static Step member(String member, String text) {
        if (member.equals("*")) {
            return JsonNode::valueStream;
        }
        if (member.matches(QUOTED)) {
            return field(member.substring(1, member.length() - 1));
        }
        if (member.matches(INDEX)) {
            int index = Integer.parseInt(member);
            return node -> Stream.ofNullable(node.get(index < 0 ? node.size() + index : index));
        }
        Matcher slice = SLICE.matcher(member);
        if (!slice.matches()) {
            throw invalid(text, member);
        }
        int stride = slice.group(3) == null ? 1 : Integer.parseInt(slice.group(3));
        return node -> {
            int end = bound(slice.group(2), node.size(), node.size());
            return IntStream.iterate(bound(slice.group(1), 0, node.size()), i -> i < end, i -> i + stride)
                    .mapToObj(node::get)
                    .filter(Objects::nonNull);
        };
    }

    private static int bound(@Nullable String written, int otherwise, int size) {
        int index = written == null ? otherwise : Integer.parseInt(written);
        return index < 0 ? Math.max(0, size + index) : Math.min(index, size);
    }

    private static Predicate<JsonNode> filter(String condition, String text) {
        Matcher parts = FILTER.matcher(condition);
        if (!parts.matches()) {
            throw invalid(text, condition);
        }
        JsonPath left = parse(parts.group(1));
        if (parts.group(2) == null) {
            return node -> !left.select(node).isEmpty();
        }
        Function<JsonNode, List<JsonNode>> right = operand(parts.group(3), text);
        IntPredicate holds = switch (parts.group(2)) {
            case "==" -> order -> order == 0;
            case "!=" -> order -> order != 0;
            case "<" -> order -> order < 0;
            case "<=" -> order -> order <= 0;
            case ">" -> order -> order > 0;
            default -> order -> order >= 0;
        };
        return node -> left.select(node).stream()
                .anyMatch(a -> right.apply(node).stream().anyMatch(b -> holds.test(compare(a, b))));
    }

    private static Function<JsonNode, List<JsonNode>> operand(String operand, String text) {
        if (operand.startsWith("@")) {
            return parse(operand)::select;
        }
        JsonNode constant;
        if (operand.matches(QUOTED)) {
            constant = TextNode.valueOf(operand.substring(1, operand.length() - 1));
        } else if (operand.matches("true|false")) {
            constant = BooleanNode.valueOf(operand.equals("true"));
        } else if (operand.matches("-?[0-9]+(\\.[0-9]+)?")) {
            constant = DecimalNode.valueOf(new BigDecimal(operand));
        } else {
            throw invalid(text, operand);
        }
        return node -> List.of(constant);
    }

    private static int compare(JsonNode a, JsonNode b) {
        return a.isNumber() && b.isNumber()
                ? Double.compare(a.doubleValue(), b.doubleValue())
                : text(a).compareTo(text(b));
    }

    /** Returns a value as kubectl prints it: a string without quotes, and anything else as JSON. */
    public static String text(JsonNode value) {
        return value.isTextual() ? value.textValue() : value.toString();
    }

    public List<JsonNode> select(JsonNode document) {
        return select(document, document);
    }

    /** Selects from the current item of a range, or from the whole document if the path starts with {@code $}. */
    List<JsonNode> select(JsonNode document, JsonNode current) {
        List<JsonNode> found = List.of(fromRoot ? document : current);
        for (Step step : steps) {
            // several descents reach one node on many ways, and the number of ways grows exponentially
            Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            found = found.stream()
                    .flatMap(step)
                    .filter(node -> node.isValueNode() || seen.add(node))
                    .limit(MAX_SELECTED + 1)
                    .toList();
            if (found.size() > MAX_SELECTED) {
                throw RequestFailed.usage(
                        "A step of the JSONPath selects more than " + MAX_SELECTED + " values. Write a narrower one.");
            }
        }
        return found;
    }
}
