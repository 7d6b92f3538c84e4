package io.qonnect.kb.camel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises the integrations that Camel K runs as CronJobs: those with a schedule in the trait {@code cron}, and those in
 * which only schedules start routes. Sources are searched as text, so a consumer whose URI is computed is not found.
 */
public final class CamelScheduleDetector {
    /** Matches the URI of a consumer in Java, XML and YAML. */
    private static final Pattern CONSUMER =
            Pattern.compile("\\bfrom\\W{1,80}(?:uri\\W{1,8})?([a-z][-a-z0-9]{0,40}:[^\\s\"']*)");

    private static final Pattern REST = Pattern.compile("\\brest\\s?[(:]|<rest\\b");

    /** Matches the consumers that only other routes of the integration call. */
    private static final Pattern PASSIVE = Pattern.compile("(direct|seda)\\b");

    private static final Pattern SCHEDULE = Pattern.compile("(cron|quartz|kamelet:cron-source)\\b");
    private static final Pattern TIMER_PERIOD = Pattern.compile("timer\\b.*?\\bperiod\\W{1,3}([0-9]{1,12})\\b");
    private static final long MINUTE_MILLIS = 60_000;

    private CamelScheduleDetector() {}

    /** Whether an Integration or a Pipe does its work in scheduled runs. */
    public static boolean runsOnSchedule(JsonNode integration) {
        JsonNode cron = CamelTraitEditor.of(integration, "cron");
        if (!cron.path("enabled").asBoolean(true) || cron.path("fallback").asBoolean()) {
            return false;
        }
        List<String> active = consumers(integration.path("spec"))
                .filter(uri -> !PASSIVE.matcher(uri).lookingAt())
                .toList();
        return cron.has("schedule")
                || (cron.path("auto").asBoolean(true)
                        && !active.isEmpty()
                        && active.stream().allMatch(CamelScheduleDetector::isSchedule));
    }

    /** Returns the URIs that start routes, each followed by its parameters. */
    private static Stream<String> consumers(JsonNode spec) {
        JsonNode source = spec.path("source");
        return Stream.of(
                        spec.findValues("from").stream()
                                .map(from -> from.path("uri").asText() + " " + from.path("parameters")),
                        spec.findValues("rest").stream().map(any -> "rest"),
                        spec.findValues("content").stream().flatMap(content -> consumersInText(content.asText())),
                        Stream.of(source)
                                .filter(JsonNode::isObject)
                                .map(any -> source.path("uri")
                                                .asText("kamelet:"
                                                        + source.at("/ref/name").asText()) + " "
                                        + source.path("properties")))
                .flatMap(uris -> uris);
    }

    private static Stream<String> consumersInText(String text) {
        return REST.matcher(text).find()
                ? Stream.of("rest")
                : CONSUMER.matcher(text).results().map(match -> match.group(1));
    }

    /** Whether a consumer is a schedule. Camel K takes a timer for one if its period is a number of minutes. */
    private static boolean isSchedule(String uri) {
        Matcher period = TIMER_PERIOD.matcher(uri);
        return SCHEDULE.matcher(uri).lookingAt()
                || (period.lookingAt() && Long.parseLong(period.group(1)) % MINUTE_MILLIS == 0);
    }
}
