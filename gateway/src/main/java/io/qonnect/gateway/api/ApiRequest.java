package io.qonnect.gateway.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.select.LabelSelector;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request of an authenticated user. Its methods parse the parameters, and throw {@link ApiError} for an invalid
 * parameter.
 *
 * @param parameters the path and query parameters, and the conditional headers
 * @param rightsIn looks up the user's rights for a namespace that only the body names; may block
 */
public record ApiRequest(
        User user, Map<String, String> parameters, Body body, Instant now, Function<String, Rights> rightsIn) {
    /** The name of the header that says which version of an application a change replaces. */
    public static final String IF_MATCH = "If-Match";

    /** The name of the header that says that the application must not exist yet. */
    public static final String IF_NONE_MATCH = "If-None-Match";

    private static final Pattern ENTITY_TAG = Pattern.compile("(?:W/)?\"?([0-9]{1,18})\"?");

    /** The body of a request, which is read whole before the request is handled. */
    public interface Body {
        byte[] bytes();
    }

    Rights rights() {
        return user.rights();
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isEmpty());
    }

    /** Whether a value matches a filter parameter. Every value matches if the parameter is not given. */
    boolean matchesFilter(String name, @Nullable String value) {
        return text(name).map(wanted -> wanted.equals(value)).orElse(true);
    }

    /** Whether a name contains the text of the parameter {@code q}. */
    boolean matchesSearch(String name) {
        return text("q")
                .map(part -> name.contains(part.strip().toLowerCase(Locale.ROOT)))
                .orElse(true);
    }

    /** Whether the user may view an application, and the application matches the request's namespace filter. */
    boolean includes(AppKey application) {
        return rights().mayView(application.namespace()) && matchesFilter("namespace", application.namespace());
    }

    /**
     * Returns a filter that matches the enum constants listed in a parameter, separated by commas. Every constant
     * matches if the parameter is not given.
     */
    <E extends Enum<E>> Predicate<E> oneOf(String name, Class<E> type) {
        List<String> names =
                Arrays.stream(type.getEnumConstants()).map(Enum::name).toList();
        Set<String> wanted = text(name).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .collect(Collectors.toSet());
        if (!names.containsAll(wanted)) {
            throw invalidParameter(name, "one or more of " + String.join(", ", names));
        }
        return value -> wanted.isEmpty() || wanted.contains(value.name());
    }

    boolean flag(String name) {
        String value = parameters.getOrDefault(name, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw invalidParameter(name, "true or false");
        }
        return value.equals("true");
    }

    OptionalLong number(String name, long min, long max) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        long number = text.get().matches("[0-9]{1,18}") ? Long.parseLong(text.get()) : -1;
        if (number < min || number > max) {
            throw invalidParameter(name, "a whole number from " + min + (max == Long.MAX_VALUE ? " on" : " to " + max));
        }
        return OptionalLong.of(number);
    }

    /** Returns the time in the parameter {@code since}, clamped to the period for which records are kept. */
    Instant since(Duration otherwise) {
        Instant oldest = now.minus(HistoryModel.KEPT);
        Instant since = text("since").map(this::time).orElse(now.minus(otherwise));
        return since.isBefore(oldest) ? oldest : since.isAfter(now) ? now : since;
    }

    private Instant time(String text) {
        try {
            return DurationParser.parse(text)
                    .value()
                    .map(duration -> now.minus(Collections.min(List.of(duration, HistoryModel.KEPT))))
                    .orElseGet(() -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw invalidParameter("since", "a span such as 24h, or a time such as 2026-05-04T10:00:00Z");
        }
    }

    /**
     * Returns the precondition from the {@code If-Match} or {@code If-None-Match} header, or empty if the request has
     * neither. An application's ETag is its generation.
     */
    Optional<ExpectedGeneration> expected() {
        if (text(IF_NONE_MATCH).isPresent()) {
            if (!matchesFilter(IF_NONE_MATCH, "*") || text(IF_MATCH).isPresent()) {
                throw invalidParameter(IF_NONE_MATCH, "*, and without " + IF_MATCH);
            }
            return Optional.of(ExpectedGeneration.NONE);
        }
        if (text(IF_MATCH).filter("*"::equals).isPresent()) {
            return Optional.of(ExpectedGeneration.ANY);
        }
        Optional<Matcher> tag = text(IF_MATCH).map(value -> ENTITY_TAG.matcher(value.strip()));
        if (tag.isPresent() && !tag.get().matches()) {
            throw invalidParameter(IF_MATCH, "the ETag of the application, such as \"12\"");
        }
        return tag.map(found -> ExpectedGeneration.of(Long.parseLong(found.group(1))));
    }

    /** Returns a parameter that is the name of a namespace, application, component or cluster. */
    String name(String parameter) {
        return text(parameter)
                .filter(DnsLabel::is)
                .orElseThrow(() -> invalidParameter(parameter, "up to 63 lower-case letters, digits and hyphens"));
    }

    /**
     * Returns the application named in the path. The refusal for a namespace that the user may not view does not reveal
     * whether the application exists.
     */
    AppKey application() {
        AppKey key = new AppKey(name("namespace"), name("name"));
        if (!rights().mayView(key.namespace())) {
            throw new ApiError(403, "You may not view this namespace. Ask an operator for the right.");
        }
        return key;
    }

    /** Reads the body as a record. Unknown fields are refused, because a misspelt one would change the meaning. */
    <T> T body(Class<T> type) {
        ReadResult<LocatedValue> read = StrictDocumentParser.read(body.bytes());
        JsonNode document = read.value()
                .orElseThrow(() -> ApiError.refused(read.problems()))
                .value();
        try {
            return Optional.ofNullable(Json.mapper()
                            .readerFor(type)
                            .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                            .with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                            .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                            .<T>treeToValue(document, type))
                    .orElseThrow(() -> ApiError.refused(null, List.of("The body is empty.")));
        } catch (JsonProcessingException e) {
            throw ApiError.refused(null, List.of(mismatch(e)));
        }
    }

    private static String mismatch(JsonProcessingException e) {
        String path = e instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(step -> Objects.requireNonNullElse(step.getFieldName(), String.valueOf(step.getIndex())))
                        .collect(Collectors.joining("."))
                : "";
        return (path.isEmpty() ? "The body" : "The field " + SafeText.quoted(path))
                + " is not as this operation takes it; /api/v1/openapi.yaml has its schema.";
    }

    ApiError invalidParameter(String name, String allowed) {
        return new ApiError(
                400,
                name + " is " + SafeText.quoted(parameters.getOrDefault(name, "")) + "; it must be " + allowed + ".");
    }

    /** Returns the label selector of the request. It selects everything if the parameter is not given. */
    LabelSelector labelSelector() {
        return LabelSelector.parse(text("labelSelector").orElse(""));
    }
}
