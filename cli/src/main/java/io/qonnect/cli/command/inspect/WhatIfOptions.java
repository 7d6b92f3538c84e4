package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.changes.operation.SetQos;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code whatif} that describe the hypothetical changes. */
final class WhatIfOptions {
    private static final Pattern CHANGE = Pattern.compile("(?:cluster/)?([^:=]+):([^:=]+)=(.+)");
    private static final String COMPONENTS = "([^:=]+)(?::([^:=]+))?";
    private static final Pattern TIERS = Pattern.compile(COMPONENTS + "=([^:=]+)");
    private static final Pattern AFFINITY = Pattern.compile(COMPONENTS);
    private static final Pattern CONSTRAINT = Pattern.compile("([^:=]+):([^:=]+)");
    private static final String NUMBER = "([0-9]*\\.?[0-9]+)";
    private static final Pattern FACTOR = Pattern.compile("[x*]" + NUMBER + "|" + NUMBER + "x");
    private static final Pattern PERCENT = Pattern.compile("([+-])" + NUMBER + " ?%");

    @Option(
            names = {"--lost", "--lose"},
            paramLabel = "CLUSTER",
            split = ",",
            converter = ClusterNameConverter.class,
            description = "The cluster stops sending heartbeats and does not return.")
    List<String> lost = new ArrayList<>();

    @Option(
            names = {"--drain", "--drained"},
            paramLabel = "CLUSTER",
            split = ",",
            converter = ClusterNameConverter.class,
            description = "The cluster is drained.")
    List<String> drained = new ArrayList<>();

    @Option(
            names = {"--cordon", "--cordoned"},
            paramLabel = "CLUSTER",
            split = ",",
            converter = ClusterNameConverter.class,
            description = "The cluster takes nothing new.")
    List<String> cordoned = new ArrayList<>();

    @Option(
            names = {"--uncordon", "--uncordoned"},
            paramLabel = "CLUSTER",
            split = ",",
            converter = ClusterNameConverter.class,
            description = "The cluster takes new components again.")
    List<String> uncordoned = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "CLUSTER:METRIC=VALUE",
            description = "A value changes: price, electricity, power, carbon, latency or any other metric. VALUE is a"
                    + " factor (x2), a change (+20%%) or a value with its unit ('0.2 EUR/h').")
    List<String> values = new ArrayList<>();

    @Option(names = "--add", paramLabel = "NAME", description = "An empty cluster joins. Needs --like.")
    List<String> added = new ArrayList<>();

    @Option(
            names = "--like",
            paramLabel = "CLUSTER",
            converter = ClusterNameConverter.class,
            description = "The cluster whose nodes and values the added one has: one for all, or one for each --add.")
    List<String> like = new ArrayList<>();

    @Option(
            names = "--weights",
            paramLabel = "APP:OBJECTIVE=WEIGHT,...",
            description = "The application gets other weights. Objectives that are not named weigh 0.")
    List<String> weights = new ArrayList<>();

    @Option(
            names = "--tier",
            paramLabel = "APP[:COMPONENT,...]=TIER,...",
            description = "The components, or all, get these tiers in order of preference, or any.")
    List<String> tiers = new ArrayList<>();

    @Option(
            names = "--no-affinity",
            paramLabel = "APP[:COMPONENT,...]",
            description = "The components, or all, lose their clusterAffinity.")
    List<String> noAffinity = new ArrayList<>();

    @Option(
            names = "--no-constraint",
            paramLabel = "APP:METRIC",
            description = "The application loses its constraints on the metric.")
    List<String> noConstraint = new ArrayList<>();

    @Option(
            names = "--cloud-estimates",
            description =
                    "Nodes of AWS, Google Cloud and Azure count as rented, and get estimates of power and carbon.")
    boolean cloudEstimates;

    WhatIfQuestion question() {
        WhatIfQuestion question = new WhatIfQuestion(
                lost,
                drained,
                cordoned,
                values.stream().map(WhatIfOptions::value).toList(),
                added(),
                weights.stream().map(WhatIfOptions::weights).toList(),
                cloudEstimates,
                uncordoned,
                Stream.of(
                                tiers.stream().map(WhatIfOptions::tiers),
                                noAffinity.stream().map(WhatIfOptions::noAffinity),
                                noConstraint.stream().map(WhatIfOptions::noConstraint))
                        .flatMap(Function.identity())
                        .toList());
        if (question.equals(WhatIfQuestion.NONE)) {
            throw RequestFailed.usage(
                    "Say what changes, with --lost, --drain, --cordon, --uncordon, --set, --add, --weights, --tier, --no-affinity, --no-constraint or --cloud-estimates. For example: whatif --lost fog-cost");
        }
        return question;
    }

    private List<WhatIfQuestion.AddedCluster> added() {
        if (added.isEmpty() ? !like.isEmpty() : like.size() != 1 && like.size() != added.size()) {
            throw RequestFailed.usage("--add and --like go together, such as --add edge-2 --like edge-cost.");
        }
        return IntStream.range(0, added.size())
                .mapToObj(i -> new WhatIfQuestion.AddedCluster(added.get(i), like.get(like.size() == 1 ? 0 : i)))
                .toList();
    }

    private static WhatIfQuestion.Value value(String text) {
        Matcher change = CHANGE.matcher(text);
        if (!change.matches()) {
            throw RequestFailed.usage("--set is " + SafeText.quoted(text)
                    + "; it must be CLUSTER:METRIC=VALUE, such as fog-cost:price=x2 or 'fog-cost:price=0.2 EUR/h'.");
        }
        Double factor = factor(change.group(3));
        return new WhatIfQuestion.Value(
                change.group(1), change.group(2), factor, factor == null ? change.group(3) : null);
    }

    /** Parses a factor or a change in per cent; null = the text is an absolute value. */
    private static @Nullable Double factor(String text) {
        Matcher factor = FACTOR.matcher(text);
        if (factor.matches()) {
            return Double.valueOf(factor.group(1) == null ? factor.group(2) : factor.group(1));
        }
        Matcher percent = PERCENT.matcher(text);
        return percent.matches() ? (100 + Double.parseDouble(percent.group(1) + percent.group(2))) / 100 : null;
    }

    private static WhatIfQuestion.Weights weights(String text) {
        if (!text.matches("[^:=]+:[^:=,]+=[^:=,]+(,[^:=,]+=[^:=,]+){0,99}")) {
            throw RequestFailed.usage("--weights is " + SafeText.quoted(text)
                    + "; it must be APP:OBJECTIVE=WEIGHT,..., such as bookinfo:carbon=2,cost=1.");
        }
        int colon = text.indexOf(':');
        Map<String, String> given = new LinkedHashMap<>();
        for (String pair : text.substring(colon + 1).split(",", -1)) {
            String objective = pair.substring(0, pair.indexOf('=')).strip();
            if (given.put(objective, pair.substring(pair.indexOf('=') + 1)) != null) {
                throw RequestFailed.usage("--weights names " + SafeText.quoted(objective) + " twice.");
            }
        }
        Map<String, Double> numbers = new LinkedHashMap<>();
        SetQos.parseWeights(given).forEach((objective, weight) -> numbers.put(objective.name(), weight));
        return new WhatIfQuestion.Weights(
                ArgumentParser.app(text.substring(0, colon)).toString(), numbers);
    }

    private static PlacementChange tiers(String text) {
        Matcher parts = match(
                "--tier",
                text,
                TIERS,
                "APP[:COMPONENT,...]=TIER,..., such as bookinfo:reviews=fog,cloud or bookinfo=any");
        return PlacementChange.ofTiers(ArgumentParser.app(parts.group(1)), list(parts.group(2)), list(parts.group(3)));
    }

    private static PlacementChange noAffinity(String text) {
        Matcher parts = match("--no-affinity", text, AFFINITY, "APP[:COMPONENT,...], such as bookinfo:reviews");
        return PlacementChange.withoutAffinity(ArgumentParser.app(parts.group(1)), list(parts.group(2)));
    }

    private static PlacementChange noConstraint(String text) {
        Matcher parts = match("--no-constraint", text, CONSTRAINT, "APP:METRIC, such as bookinfo:latency");
        return PlacementChange.withoutConstraint(ArgumentParser.app(parts.group(1)), parts.group(2));
    }

    private static Matcher match(String option, String text, Pattern pattern, String form) {
        Matcher parts = pattern.matcher(text);
        if (!parts.matches()) {
            throw RequestFailed.usage(option + " is " + SafeText.quoted(text) + "; it must be " + form + ".");
        }
        return parts;
    }

    private static List<String> list(@Nullable String text) {
        return text == null ? List.of() : List.of(text.split(",", -1));
    }
}
