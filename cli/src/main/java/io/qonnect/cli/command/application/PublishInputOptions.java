package io.qonnect.cli.command.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.cli.access.GatewayCall;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.ClassifiedInputPath;
import io.qonnect.client.changes.input.ClassifiedInputPath.InputType;
import io.qonnect.client.changes.input.HookPolicy;
import io.qonnect.client.changes.input.InputProblemFormatter;
import io.qonnect.client.changes.input.ManifestApplicationFactory;
import io.qonnect.client.changes.input.ManifestBundle;
import io.qonnect.client.changes.input.SourceContext;
import io.qonnect.client.changes.input.SourceObjects;
import io.qonnect.client.changes.input.helm.Chart;
import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.client.changes.operation.SetQos;
import io.qonnect.client.rights.OperatorTasks;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The options that name the application to publish. The input is either an application document, or plain manifests
 * with the options for building an application from them.
 */
public final class PublishInputOptions {
    static final Path STANDARD_INPUT = Path.of("-");

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE|FOLDER",
            description = {
                "The application (YAML or JSON), a folder with its application.yaml, or - for standard input.",
                "Or manifests, a folder of them, a Helm chart, a Kustomization; repeatable."
            })
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "APP",
            description = "For manifests: the application's name or namespace/name. Default for a"
                    + " chart or a Kustomization: its folder's name.")
    @Nullable
    String name;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = "--tier",
            split = ",",
            paramLabel = "TIER",
            description = "For manifests: cloud, fog, edge, or several; a later one only where no earlier one fits.")
    List<String> tiers = new ArrayList<>();

    @Option(
            names = "--cluster",
            split = ",",
            paramLabel = "NAME",
            description =
                    "For manifests: the only clusters that it may run in, such as the one whose objects --adopt is to take over.")
    List<String> clusters = new ArrayList<>();

    @Option(
            names = "--entry",
            paramLabel = "Stays|Follows",
            description = "For manifests: whether its Ingresses and load balancers stay or follow when it moves.")
    @Nullable
    String entry;

    @Option(
            names = "--weight",
            paramLabel = "OBJECTIVE=WEIGHT",
            description = "For manifests: what matters, such as energy=1; repeatable.")
    Map<String, String> weights = new LinkedHashMap<>();

    @Option(
            names = "--data",
            split = ",",
            paramLabel = "FIELD=VALUE",
            description = "For manifests: let its volumes move with it, such as store=SECRET,maxPause=2m.")
    Map<String, String> data = new LinkedHashMap<>();

    @Mixin
    ChartOptions chart = new ChartOptions();

    @Mixin
    GeneratedValueOptions generated = new GeneratedValueOptions();

    @Option(
            names = "--hooks",
            paramLabel = "Ordered|none|all",
            description =
                    "For a chart with hooks: run them as Helm does (the default), leave them out, or apply them with everything else.")
    @Nullable
    HookPolicy hooks;

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "KIND",
            description = "For manifests: kinds to leave out, such as ClusterRole.")
    List<String> without = new ArrayList<>();

    @Option(names = "--adopt", description = "Take over existing objects of the same names.")
    boolean adopt;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli injects this field before it runs the command
    private CommandSpec mixin;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    private final ManifestBundle bundle = new ManifestBundle();

    boolean isStandardInput() {
        return files.contains(STANDARD_INPUT);
    }

    /** Returns the arguments that publish the same input again, without the first {@code -f}. */
    String toArguments() {
        return toArguments(true);
    }

    private String toArguments(boolean withEdits) {
        List<String> words = new ArrayList<>();
        files.forEach(file -> words.addAll(List.of("-f", SuggestedCommandFormatter.shellQuote(file.toString()))));
        if (namespace.name != null) {
            words.addAll(List.of("-n", SuggestedCommandFormatter.shellQuote(namespace.name)));
        }
        if (name != null) {
            words.addAll(List.of("--name", SuggestedCommandFormatter.shellQuote(name)));
        }
        if (!tiers.isEmpty()) {
            words.addAll(List.of("--tier", SuggestedCommandFormatter.shellQuote(String.join(",", tiers))));
        }
        if (!clusters.isEmpty()) {
            words.addAll(List.of("--cluster", SuggestedCommandFormatter.shellQuote(String.join(",", clusters))));
        }
        if (entry != null) {
            words.addAll(List.of("--entry", SuggestedCommandFormatter.shellQuote(entry)));
        }
        weights.forEach((objective, weight) ->
                words.addAll(List.of("--weight", SuggestedCommandFormatter.shellQuote(objective + "=" + weight))));
        data.forEach((field, value) ->
                words.addAll(List.of("--data", SuggestedCommandFormatter.shellQuote(field + "=" + value))));
        words.addAll(chart.toArguments(bundle.secrets()));
        if (withEdits) {
            words.addAll(generated.toArguments());
        }
        if (hooks != null) {
            words.addAll(List.of("--hooks", hooks.name()));
        }
        if (!without.isEmpty()) {
            words.addAll(List.of("--without", SuggestedCommandFormatter.shellQuote(String.join(",", without))));
        }
        if (adopt) {
            words.add("--adopt");
        }
        return String.join(" ", words.subList(1, words.size()));
    }

    /**
     * Reads the application; fails with all of its problems.
     *
     * @param connection used to look up the member clusters if a chart is rendered; null = Kafka must not be used
     */
    PreparedApplication read(Console console, @Nullable ConnectionOptions connection) throws IOException {
        Optional<GatewayCall> call = Optional.ofNullable(mixin).flatMap(GatewayCall::of);
        if (call.isPresent()) {
            return received(call.get());
        }
        if (isStandardInput() && generated.readsStandardInput()) {
            throw RequestFailed.usage("-f and --keep-from cannot both read standard input. Give one of them a file.");
        }
        ReadResult<PreparedApplication> read = render(console, connection).then(generated::applyTo);
        operatorTasks(read).flatMap(OperatorTasks::describe).ifPresent(tasks -> {
            console.message(tasks + " Read what this prints, then apply it:");
            console.message("  " + console.commands().program() + " rbac -f " + toArguments(false)
                    + " | kubectl apply --server-side -f -");
        });
        if (!read.isOk()) {
            throw refusal(read.problems(), console);
        }
        return adopt ? read.orElseThrow().adopting() : read.orElseThrow();
    }

    /** Returns what operators must apply for the input, as YAML. The input may still have the objects for which it is refused. */
    public String operatorManifests(Console console) throws IOException {
        ReadResult<PreparedApplication> read = render(console, null);
        if (read.problems().stream().anyMatch(problem -> !problem.code().equals(ErrorCodes.KIND_NOT_ALLOWED))) {
            throw refusal(read.problems(), console);
        }
        return operatorTasks(read)
                .orElseThrow(() -> refusal(read.problems(), console))
                .yaml(read.value()
                        .map(prepared -> (adopt ? prepared.adopting() : prepared)
                                .application()
                                .spec()));
    }

    private Optional<OperatorTasks> operatorTasks(ReadResult<PreparedApplication> read) {
        return bundle.assembled()
                .map(OperatorTasks::of)
                .or(() -> read.value().map(prepared -> OperatorTasks.of(prepared.application())));
    }

    public boolean isGiven() {
        return !files.isEmpty();
    }

    /** Whether the input that was read is a document with a {@code source}. */
    boolean hasSource() {
        return !buildsApplication() && bundle.assembled().isPresent();
    }

    private List<ClassifiedInputPath> sources() {
        return files.stream().map(ClassifiedInputPath::of).toList();
    }

    private boolean buildsApplication() {
        return files.size() > 1 || hasManifestOptions() || sources().get(0).form() != InputType.File;
    }

    private ReadResult<PreparedApplication> render(Console console, @Nullable ConnectionOptions connection)
            throws IOException {
        List<ClassifiedInputPath> sources = sources();
        sources.forEach(source -> check(source, console));
        return (buildsApplication()
                        ? buildApplication(sources, console, connection)
                        : readDocument(sources.get(0), connection))
                .then(this::inNamespace);
    }

    private RequestFailed refusal(List<Problem> problems, Console console) {
        console.message("Refused; nothing was published. " + problems.size() + " to correct:");
        // A suggested command stays the last line, where scripts and users look for it.
        List<String> sentences = new ArrayList<>(ChangeRefusal.withCode(
                InputProblemFormatter.sentences(problems), problems.get(0).code()));
        if (InputProblemFormatter.isPlainManifests(problems)) {
            sentences.add(missingNameHint(sources(), console));
        }
        if (chart.isRendered()
                && problems.stream().anyMatch(problem -> problem.code().equals(ErrorCodes.POD_SECURITY))) {
            sentences.add(
                    "Most charts have a value that switches such a container or setting off: see `helm show values`.");
        }
        List<String> kinds =
                bundle.assembled().map(SourceObjects::kindsToExclude).orElse(List.of());
        if (!kinds.isEmpty() && hasSource()) {
            sentences.add("To leave out what only operators may apply, add to spec.source: without: " + kinds);
        } else if (!kinds.isEmpty()) {
            without.addAll(kinds);
            sentences.add("To leave out what only operators may apply: " + correction(console, toArguments()));
        }
        return RequestFailed.refused(sentences);
    }

    /** Returns the document that the user's command line has prepared. A gateway reads no file and renders no chart. */
    private PreparedApplication received(GatewayCall call) {
        String text = call.document();
        if (text == null || !files.equals(List.of(STANDARD_INPUT)) || hasOptions() || editsDocument()) {
            throw RequestFailed.usage(
                    "The gateway reads no files. Send the finished document with the request, and name it with `-f -` alone.");
        }
        DocumentParseResult parsed = StrictDocumentParser.inspect(text.getBytes(StandardCharsets.UTF_8));
        ReadResult<PreparedApplication> read = ApplicationReader.read(parsed)
                .then(application -> inNamespace(new PreparedApplication(
                        application, parsed.document().orElseThrow().value(), List.of())));
        return ChangeRefusal.require(read);
    }

    /** Whether an option has done its work once the document is made. The namespace also applies to other arguments. */
    boolean shapesDocument(OptionSpec option) {
        return mixin.findOption(option.longestName()) != null
                && !option.longestName().equals("--namespace");
    }

    /** Whether an option is given that also applies to a finished document. */
    boolean editsDocument() {
        return adopt || generated.isAnySet();
    }

    boolean hasOptions() {
        return hasManifestOptions() || chart.isAnySet();
    }

    private boolean hasManifestOptions() {
        return name != null
                || hooks != null
                || entry != null
                || !data.isEmpty()
                || !(without.isEmpty() && tiers.isEmpty() && clusters.isEmpty() && weights.isEmpty());
    }

    /** Refuses a folder that has several applications, or nothing to publish. */
    private void check(ClassifiedInputPath source, Console console) {
        if (source.form() == InputType.Applications) {
            List<String> sentences =
                    new ArrayList<>(List.of(source.path() + " has several applications. Publish each:"));
            ClassifiedInputPath.applications(source.path())
                    .forEach(file ->
                            sentences.add(correction(console, SuggestedCommandFormatter.shellQuote(file.toString()))));
            throw RequestFailed.refused(sentences);
        }
        if (source.form() == InputType.Folder && !source.hasManifests()) {
            throw RequestFailed.refused(
                    source.path() + " has nothing to publish, or cannot be read. Give a folder with an"
                            + " application, manifests, a Chart.yaml or a kustomization.yaml in it.");
        }
        if (source.form() == InputType.Folder && files.size() == 1 && !hasOptions()) {
            throw RequestFailed.refused(List.of(
                    source.path() + " has manifests, and no application yet.",
                    missingNameHint(List.of(source), console)));
        }
    }

    private ReadResult<PreparedApplication> readDocument(
            ClassifiedInputPath source, @Nullable ConnectionOptions connection) throws IOException {
        SourceContext context = new SourceContext(
                namespace.name,
                bundle,
                chart.values,
                chart.settings,
                (inNamespace, members, stated) -> chart.target(connection, inNamespace, List.of(), members, stated));
        ReadResult<PreparedApplication> read = isStandardInput()
                ? ApplicationFileReader.read(System.in, Path.of("").toAbsolutePath(), "standard input", context)
                : ApplicationFileReader.read(source.path(), context);
        if (chart.isUnused() && (read.isOk() || InputProblemFormatter.isPlainManifests(read.problems()))) {
            throw chart.withoutChart();
        }
        return read;
    }

    private ReadResult<PreparedApplication> buildApplication(
            List<ClassifiedInputPath> sources, Console console, @Nullable ConnectionOptions connection)
            throws IOException {
        boolean hasChart = sources.stream().anyMatch(s -> s.form() == InputType.Chart);
        if (!hasChart && chart.isAnySet()) {
            throw chart.withoutChart();
        }
        AppKey key = name != null
                ? namespace.app(name)
                : ownName(sources)
                        .map(namespace::app)
                        .orElseThrow(() -> RequestFailed.usage(missingNameHint(sources, console)));
        Map<Objective, Double> weighed = weights.isEmpty() ? Map.of() : SetQos.parseWeights(weights);
        HelmTargetCluster target =
                chart.target(hasChart ? connection : null, key.namespace(), tiers, clusters, UnaryOperator.identity());
        for (ClassifiedInputPath source : sources) {
            if (source.path().equals(STANDARD_INPUT)) {
                bundle.add(System.in, "standard input");
            } else {
                bundle.add(source, key, path -> new Chart(path, chart.values, chart.settings, target));
            }
        }
        return new ManifestApplicationFactory(key, tiers, weighed, without, hooks, List.of(), null, Map.of())
                .withClusters(clusters)
                .withEntry(entry)
                .withData(data)
                .build(bundle);
    }

    /**
     * Returns the default application name, which is the name of a chart or a Kustomization. File names are not used,
     * because a file of manifests is rarely named after its application.
     */
    private static Optional<String> ownName(List<ClassifiedInputPath> sources) {
        return sources.size() == 1 && sources.get(0).isRendered()
                ? sources.get(0).name()
                : Optional.empty();
    }

    /**
     * Returns the running command with another input. All its other options stay, so the correction of a dry run or a diff
     * publishes nothing either.
     *
     * @param input the arguments after {@code -f}
     */
    private String correction(Console console, String input) {
        ParseResult parsed = command.commandLine().getParseResult();
        List<String> others = TypedArguments.options(
                parsed,
                option -> mixin.findOption(option.longestName()) == null
                        && !Console.CONNECTION.contains(option.longestName()));
        return console.commands()
                .of(command.name() + " -f " + input
                        + Stream.concat(others.stream(), TypedArguments.positionals(parsed).stream())
                                .map(word -> " " + SuggestedCommandFormatter.shellQuote(word))
                                .collect(Collectors.joining()));
    }

    private String missingNameHint(List<ClassifiedInputPath> sources, Console console) {
        String suggested = sources.get(0).name().orElse("my-app");
        return "To make an application of it, name it: " + correction(console, toArguments() + " --name " + suggested);
    }

    /** Applies {@code -n} as kubectl does: it gives a namespace to a document without one, and must not contradict a stated one. */
    private ReadResult<PreparedApplication> inNamespace(PreparedApplication prepared) {
        AppKey key = prepared.application().key();
        if (namespace.matches(key)) {
            return ReadResult.ok(prepared);
        }
        if (name != null || prepared.document().path("metadata").has("namespace")) {
            throw RequestFailed.usage(
                    "The file is of the application " + key + ", but another name or namespace is given.");
        }
        ObjectNode document = prepared.document().deepCopy();
        document.withObject("/metadata").put("namespace", namespace.name);
        return ApplicationReader.read(Json.bytes(document))
                .then(application -> ReadResult.ok(new PreparedApplication(application, document, prepared.remarks())));
    }
}
