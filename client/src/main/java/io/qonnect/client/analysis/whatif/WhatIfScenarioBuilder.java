package io.qonnect.client.analysis.whatif;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.ClusterCloner;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies hypothetical changes to the input of a dry run, and collects the commands that would do the same to the
 * federation.
 */
final class WhatIfScenarioBuilder {

    private static final double MAX_FACTOR = 1e6;

    private final Instant now;
    private final Set<String> members;
    private final List<String> problems = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private final Set<String> asked = new HashSet<>();
    private DryRunInput dryRunInput;

    /**
     * Applies the changes of a what-if question to the state.
     *
     * @throws RequestFailed with every problem of the question
     */
    WhatIfScenarioBuilder(DryRunSnapshot state, WhatIfQuestion question, Instant now) {

        this.now = now;
        dryRunInput = state.situation();
        members = new TreeSet<>(state.members().keySet());
        question.added().forEach(this::add);
        if (question.turnsOnCloudEstimates()) {
            estimateClouds();
        }
        question.values().forEach(this::applyValue);
        question.uncordoned().stream()
                .filter(name ->
                        question.cordoned().contains(name) || question.drained().contains(name))
                .forEach(name -> problems.add("The question both opens and closes " + SafeText.quoted(name) + "."));
        question.uncordoned().forEach(name -> register(name, ClusterRegistration::asOpen, "uncordon"));
        question.cordoned().forEach(name -> register(name, ClusterRegistration::asCordoned, "cordon"));
        question.drained().forEach(name -> register(name, ClusterRegistration::asDraining, "drain"));
        question.lost().forEach(this::member);
        dryRunInput = dryRunInput.withLostClusters(Set.copyOf(question.lost()));
        WishEditor editor = new WishEditor(state, dryRunInput);
        question.weights().forEach(weights -> edit(() -> editor.apply(weights)));
        question.placements().forEach(placement -> edit(() -> editor.apply(placement)));
        dryRunInput = editor.dryRunInput();
        commands.addAll(editor.commands());
        remarks.addAll(editor.remarks());
        if (!problems.isEmpty()) {
            throw RequestFailed.refused(problems.stream().distinct().toList());
        }
    }

    DryRunInput dryRunInput() {
        return dryRunInput;
    }

    List<String> commands() {
        return commands.stream().distinct().toList();
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    private Optional<ClusterRecords> member(@Nullable String name) {
        if (name != null && members.contains(name)) {
            return Optional.ofNullable(dryRunInput.clusters().get(name));
        }
        problems.add(
                name == null
                        ? "A change names no cluster."
                        : "There is no cluster " + SafeText.quoted(name) + "." + hint(name, members));
        return Optional.empty();
    }

    static String hint(String written, Collection<String> known) {
        return DidYouMean.nearest(written, known)
                .map(name -> " Did you mean " + name + "?")
                .orElse("");
    }

    private void register(String name, UnaryOperator<ClusterRegistration> change, String verb) {
        member(name).ifPresent(cluster -> {
            ClusterRegistration before = Objects.requireNonNull(cluster.registration());
            ClusterRegistration after = change.apply(before);
            if (after.equals(before)) {
                remarks.add(name + " is " + verb + "ed already, so that changes nothing.");
            }
            dryRunInput = dryRunInput.with(cluster.with(after, cluster.facts()));
            applyCommand(verb, name);
        });
    }

    private void add(WhatIfQuestion.AddedCluster added) {
        String name = added.name();
        if (name == null || !DnsLabel.is(name)) {
            problems.add("The name of the added cluster is " + (name == null ? "missing" : SafeText.quoted(name))
                    + "; it must be at most 63 lower-case letters, digits and '-', such as edge-2.");
            return;
        }
        if (members.contains(name)) {
            problems.add("The cluster " + name + " exists already; give the added one another name.");
            return;
        }
        member(added.like()).ifPresent(template -> {
            ClusterProfile profile = template.profile();
            if (profile == null
                    || (profile.capacity().nodes() == 0 && profile.capacity().growth() == null)) {
                problems.add("No ready node of " + template.name() + " is known, so " + name + " cannot be like it.");
                return;
            }
            dryRunInput = ClusterCloner.addTo(dryRunInput, name, template, now);
            members.add(name);
            List<String> words = new ArrayList<>(
                    List.of("join", name, "--tier", profile.tier().name()));
            ClusterRegistration declared = Objects.requireNonNull(template.registration());
            Optional.ofNullable(declared.region()).ifPresent(region -> words.addAll(List.of("--region", region)));
            declared.labels().forEach((key, value) -> words.addAll(List.of("--label", key + "=" + value)));
            declared.facts().forEach((key, value) -> words.addAll(List.of("--fact", key + "=" + value)));
            Optional.ofNullable(declared.elastic())
                    .ifPresent(limits ->
                            words.addAll(List.of("--max-cpu", limits.maxCpu(), "--max-memory", limits.maxMemory())));
            applyCommand(words.toArray(String[]::new));
        });
    }

    private void estimateClouds() {
        List<ClusterRecords> changed = dryRunInput.clusters().values().stream()
                .map(ClusterRecords::withCloudEstimates)
                .filter(cluster -> !cluster.equals(dryRunInput.clusters().get(cluster.name())))
                .toList();
        changed.forEach(cluster -> dryRunInput = dryRunInput.with(cluster));
        remarks.add(
                changed.isEmpty()
                        ? "Cloud estimates change nothing: they are on already, or no nodes have the labels of AWS, Google Cloud or Azure."
                        : "To turn cloud estimates on, set the chart's value cloudEstimates, or QONNECT_CLOUD_ESTIMATES=true for Streams.");
    }

    private void applyValue(WhatIfQuestion.Value value) {
        Optional<ClusterRecords> cluster = member(value.cluster());
        String name = String.valueOf(value.metric());
        String id = Metric.named(name).map(Metric::id).orElse(name);
        if (!Metric.isId(id) || !Metric.hint(id).isEmpty()) {
            List<String> known = Arrays.stream(Metric.values())
                    .filter(metric -> metric != Metric.EXCHANGE_RATE && metric != Metric.SPARE_CPU)
                    .map(metric -> metric.shortNames().get(0))
                    .toList();
            problems.add("The metric is " + (value.metric() == null ? "missing" : SafeText.quoted(name))
                    + "; it must be " + String.join(", ", known) + ", or the id of a metric such as water.usage.");
        } else if (FactConverter.isRate(id)) {
            problems.add("An exchange rate cannot be asked about. Multiply price and electricity by a factor instead.");
        } else if ((value.factor() == null) == (value.value() == null)) {
            problems.add("The change of " + name + " needs either a factor or a value.");
        } else if (!asked.add(value.cluster() + " " + id)) {
            problems.add("The question changes " + id + " of " + value.cluster() + " twice.");
        } else {
            cluster.ifPresent(one -> change(one, id, name, value));
        }
    }

    private void change(ClusterRecords cluster, String id, String name, WhatIfQuestion.Value value) {
        Double factor = value.factor();
        if (factor != null) {
            multiply(cluster, id, name, factor);
            return;
        }
        String text = Objects.requireNonNull(value.value());
        ParsedQuantity<Amount> parsed = LenientMetricValueParser.parse(id, text);
        if (!parsed.isOk()) {
            problems.add(name + " " + parsed.problem() + ".");
            return;
        }
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        facts.put(id, FactConverter.ifPossible(id, FactConverter.declared(id, text)));
        FactConverter.convert(facts);
        dryRunInput = dryRunInput.with(cluster.with(Objects.requireNonNull(cluster.registration()), facts));
        declare(cluster, id, name, text);
    }

    private void multiply(ClusterRecords cluster, String id, String name, double factor) {
        if (!(factor >= 0 && factor <= MAX_FACTOR)) {
            problems.add("The factor of " + name + " is " + factor + "; it must be from 0 to 1000000.");
            return;
        }
        Optional<ClusterProfile> scaled =
                Optional.ofNullable(cluster.profile()).flatMap(profile -> MetricScaler.scale(profile, id, factor));
        if (scaled.isEmpty()) {
            problems.add(name + " of " + cluster.name() + " is not known, so no factor applies. Give a value instead.");
            return;
        }
        dryRunInput = dryRunInput.with(cluster.withValues(scaled.get()));
        scaled.get().facts().forEach((metric, fact) -> {
            Double after = fact.value();
            if (after != null
                    && (metric.equals(id) || !fact.equals(cluster.facts().get(metric)))) {
                declare(cluster, metric, metric.equals(id) ? name : metric, new Amount(after, fact.unit()).text());
            }
        });
    }

    /** Adds the command that would declare a value, and a remark if that value would hide readings. */
    private void declare(ClusterRecords cluster, String id, String name, String text) {
        applyCommand("set", "cluster", cluster.name(), name + "=" + text);
        Fact before = cluster.facts().get(id);
        if (before != null && before.isReading()) {
            remarks.add(name + " of " + cluster.name() + " comes from readings of " + before.source()
                    + ". A declared value would hide them until it is taken back.");
        }
    }

    /** Runs an edit of a wish, and notes its problems. */
    private void edit(Runnable edit) {
        try {
            edit.run();
        } catch (RequestFailed refused) {
            problems.addAll(refused.sentences());
        }
    }

    private void applyCommand(String... words) {
        commands.add(SuggestedCommandFormatter.command(List.of(words)));
    }
}
