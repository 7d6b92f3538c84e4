package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.admission.manifest.HookFilter;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.admission.manifest.SealedValueCheck;
import io.qonnect.admission.manifest.ServerFieldRemover;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Fencing;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and validates an Application ({@code qonnect.io/v1alpha1}, YAML or JSON) from untrusted input. */
public final class ApplicationReader {
    public static final String API_VERSION = "qonnect.io/v1alpha1";
    public static final String KIND = "Application";

    private static final Pattern RESERVED = Pattern.compile("default|istio-system|kube-.*|qonnect.*");

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());
    private final HookFilter hooks;
    private final LocatedValue root;
    private final @Nullable PaperFormatConverter paper;

    private ApplicationReader(LocatedValue root, @Nullable PaperFormatConverter paper) {
        this.root = root;
        this.paper = paper;
        this.hooks = new HookFilter(root.value().at("/spec/hooks").asText().equals(HookFilter.ORDERED));
    }

    /** Returns the normalised application, or all syntax and validation problems in order of lines. */
    public static ReadResult<Application> read(byte[] bytes) {
        return read(StrictDocumentParser.inspect(bytes));
    }

    /** Validates an already parsed document, and returns the normalised application or all of its problems. */
    public static ReadResult<Application> read(DocumentParseResult inspected) {
        LocatedValue document = inspected.orNull();
        if (document == null) {
            return ReadResult.refused(inspected.problems());
        }
        Optional<Problem> manifest = manifestProblem(document);
        if (manifest.isPresent()) {
            return ReadResult.refused(List.of(manifest.get()));
        }
        List<Problem> problems = new ArrayList<>(inspected.problems());
        problems.addAll(SealedValueCheck.problems(document, keyOf(inspected).map(AppKey::namespace)));
        if (!PaperFormatConverter.is(document)) {
            return new ApplicationReader(ManifestValueConverter.inApplication(document), null).read(problems);
        }
        PaperFormatConverter paper = PaperFormatConverter.convert(document);
        problems.addAll(paper.problems());
        return new ApplicationReader(ManifestValueConverter.inApplication(paper.document()), paper).read(problems);
    }

    /**
     * Returns a single problem if the document is a plain Kubernetes manifest instead of an Application. A list of all
     * missing and unknown fields would only mislead the user.
     */
    private static Optional<Problem> manifestProblem(LocatedValue document) {
        String version = document.value().path("apiVersion").asText();
        boolean others = !version.isEmpty() && !version.startsWith("qonnect.io/") && !PaperFormatConverter.is(document);
        return document.field("kind")
                .filter(kind ->
                        others && !List.of("", KIND).contains(kind.value().asText()))
                .map(kind -> kind.wrong(
                        ErrorCodes.MANIFEST,
                        "it must be " + KIND + ", and manifests are in the components of one",
                        "Put it under spec.components[].manifests as it is, or name its file under manifestFiles"));
    }

    /**
     * Returns the key of an application if the document states it, even when the rest of the application is invalid.
     */
    public static Optional<AppKey> keyOf(DocumentParseResult inspected) {
        return inspected.document().flatMap(document -> {
            Optional<LocatedValue> metadata = document.field("metadata");
            Optional<String> name = metadata.flatMap(m -> label(m, "name"));
            Optional<String> namespace =
                    metadata.flatMap(m -> label(m, "namespace")).or(() -> name);
            return name.map(n -> new AppKey(namespace.orElse(n), n));
        });
    }

    private static Optional<String> label(LocatedValue metadata, String field) {
        return metadata.field(field)
                .filter(f -> f.value().isTextual())
                .map(f -> f.value().textValue())
                .filter(DnsLabel::is);
    }

    private ReadResult<Application> read(List<Problem> syntaxProblems) {
        Optional<Application> application = checks.isObject(root) ? document() : Optional.empty();
        List<Problem> all = merged(syntaxProblems);
        return all.isEmpty() && application.isPresent() ? ReadResult.ok(application.get()) : ReadResult.refused(all);
    }

    /** Merges syntax and validation problems, without validation problems that only follow from a syntax problem. */
    private List<Problem> merged(List<Problem> syntaxProblems) {
        List<Problem> all = new ArrayList<>(syntaxProblems);
        checks.problems().list().stream()
                .flatMap(p -> paper == null ? Stream.of(p) : paper.asWritten(p).stream())
                .filter(p -> syntaxProblems.stream().noneMatch(w -> isCausedBy(p, w)))
                .forEach(all::add);
        all.sort(Comparator.comparing((Problem p) -> p.file() == null ? "" : p.file())
                .thenComparingInt(Problem::line)
                .thenComparingInt(Problem::column));
        return all.subList(0, Math.min(all.size(), ProblemCollector.MAX_PROBLEMS));
    }

    private static boolean isCausedBy(Problem meaning, Problem writing) {
        boolean inside = writing.path().startsWith(meaning.path())
                && (meaning.code().equals(ErrorCodes.WEIGHTS) || meaning.code().equals(ErrorCodes.MISSING));
        // a component whose file or selector was refused has no objects, so its "is empty" problem is only a
        // consequence
        boolean lacksFile = meaning.path().endsWith(".manifests")
                && meaning.found().equals(ComponentReader.EMPTY)
                && (writing.file() != null
                        || writing.path().contains(".manifestFiles")
                        || writing.path().contains(".select")
                        || meaning.path().equals(writing.path() + ".manifests"));
        return meaning.path().equals(writing.path()) || inside || lacksFile;
    }

    private Optional<Application> document() {
        checks.fields(root, List.of("apiVersion", "kind", "metadata", "spec"), UnimplementedFields.DOCUMENT);
        requireValue("apiVersion", API_VERSION);
        requireValue("kind", KIND);
        GeneratedValueAnnotation.check(root, checks);
        Optional<AppKey> key = checks.required(root, "metadata", "Write metadata: {name: ...}")
                .filter(checks::isObject)
                .flatMap(this::key);
        Optional<ApplicationSpec> spec = checks.required(root, "spec", "Write spec with components")
                .filter(checks::isObject)
                .flatMap(at -> spec(at, key));
        if (!checks.problems().isEmpty() || key.isEmpty() || spec.isEmpty()) {
            return Optional.empty();
        }
        ApplicationSpec whole = spec.get()
                .convertedBy(hooks.withNotes(paper == null ? null : paper.conversion()))
                .withLabels(ApplicationLabels.of(root.value().at("/metadata/labels"))
                        .kept())
                .withMovesByHand(MoveAnnotations.read(root, spec.get(), checks));
        Application application = new Application(key.get(), whole);
        ApplicationSizeLimits.check(application, checks);
        return Optional.of(application);
    }

    private void requireValue(String field, String wanted) {
        Optional<LocatedValue> at = checks.required(root, field, "Write " + field + ": " + wanted);
        at.flatMap(checks::text)
                .filter(text -> !text.equals(wanted))
                .ifPresent(text -> checks.add(
                        at.get().wrong(ErrorCodes.VALUE, "it must be " + wanted, "Write " + field + ": " + wanted)));
    }

    /**
     * Removes labels, annotations and server fields, which tools write to every object and which need no check.
     */
    static LocatedValue withoutToolFields(LocatedValue metadata) {
        LocatedValue own = metadata;
        for (LocatedValue field : metadata.fields()) {
            boolean isOfTools = List.of("labels", "annotations").contains(field.key())
                    && field.value().isObject();
            if (isOfTools || ServerFieldRemover.isServerMetadata(field)) {
                own = own.without(field.key());
            }
        }
        return own;
    }

    private Optional<AppKey> key(LocatedValue metadata) {
        checks.fields(withoutToolFields(metadata), List.of("name", "namespace"), List.of());
        Optional<LocatedValue> nameAt = checks.required(metadata, "name", "Name the application");
        Optional<LocatedValue> namespaceAt = metadata.field("namespace").or(() -> nameAt);
        Optional<String> name = nameAt.flatMap(checks::dnsLabel);
        Optional<String> namespace =
                metadata.field("namespace").isPresent() ? namespaceAt.flatMap(checks::dnsLabel) : name;
        if (namespace.isPresent() && RESERVED.matcher(namespace.get()).matches()) {
            checks.add(namespaceAt
                    .orElse(metadata)
                    .wrong(
                            ErrorCodes.RESERVED_NAMESPACE,
                            "the namespaces default, istio-system, kube-* and qonnect* are reserved"
                                    + (metadata.field("namespace").isPresent()
                                            ? ""
                                            : ", and an application without metadata.namespace is in the one of its name"),
                            "Choose another namespace, and write it in metadata.namespace"));
            return Optional.empty();
        }
        return name.isPresent() && namespace.isPresent()
                ? Optional.of(new AppKey(namespace.get(), name.get()))
                : Optional.empty();
    }

    private Optional<ApplicationSpec> spec(LocatedValue at, Optional<AppKey> key) {
        Optional<LocatedValue> source = at.field("source");
        if (source.isPresent()) {
            checks.add(
                    source.get()
                            .problem(
                                    ErrorCodes.FIELD_NOT_ENFORCED,
                                    "names a chart or files, which only the command line renders",
                                    "a published application holds its objects under manifests",
                                    "Publish it with `qonnect publish -f`, or commit what `qonnect publish -f FILE --dry-run=client -o yaml` prints"));
            return Optional.empty();
        }
        at.field("hooks").ifPresent(policy -> checks.oneOf(policy, Map.of(HookFilter.ORDERED, true)));
        checks.fields(
                at,
                List.of(
                        "components",
                        "placement",
                        "startDeadline",
                        "adopt",
                        "namespaceLabels",
                        "hooks",
                        "source",
                        "claims",
                        "qos",
                        "failover",
                        "rescheduling",
                        "rollout",
                        "deletionPolicy"),
                UnimplementedFields.SPEC);
        // only validate deletionPolicy, without storing it: it matters only when an Application custom resource is
        // deleted
        at.field("deletionPolicy")
                .ifPresent(policy -> checks.oneOf(policy, new TreeMap<>(Map.of("Delete", false, "Orphan", true))));
        Optional<ClusterAffinity> placement =
                at.field("placement").map(p -> new PlacementConstraintReader(checks).placement(p));
        List<UnresolvedComponent> drafts = drafts(at, key);
        TimeSpanReader spans = new TimeSpanReader(checks);
        Integer startDeadline = spans.startDeadline(at).orElse(null);
        boolean adopt = ComponentReader.adopt(at, checks).orElse(false);
        FailoverSettingsReader failover = new FailoverSettingsReader(checks, at.field("failover"));
        Fencing fencing = failover.fencing(drafts);
        List<ComponentSpec> components = components(
                drafts,
                key,
                placement.orElse(ClusterAffinity.ANY),
                startDeadline,
                adopt,
                fencing,
                NamespaceLabelReader.read(at, checks));
        QosSpec qos = at.field("qos").map(q -> new QosReader(checks).read(q)).orElse(QosReader.DEFAULT);
        Optional<LocatedValue> rescheduling = at.field("rescheduling").filter(checks::isObject);
        rescheduling.ifPresent(
                r -> checks.fields(r, List.of("minImprovementPercent", "cooldown"), UnimplementedFields.RESCHEDULING));
        double improvement = rescheduling
                .flatMap(r -> r.field("minImprovementPercent"))
                .map(m -> checks.number(m, 0, 100).orElse(0))
                .orElse(5.0);
        long cooldown = rescheduling
                .flatMap(r -> r.field("cooldown"))
                .map(spans::seconds)
                .orElse(0L);
        ApplicationSpec spec = new ApplicationSpec(
                        components,
                        qos,
                        failover.tolerationSeconds(),
                        fencing,
                        improvement,
                        cooldown,
                        null,
                        ClaimPolicyReader.read(at, checks),
                        true,
                        List.of(),
                        Map.of(),
                        null)
                .withRollout(new RolloutReader(checks).read(at).orElse(null));
        new SpreadCheck(checks, drafts, spec).check(at);
        new DataCheck(checks, drafts, spec).check();
        return Optional.of(spec);
    }

    private List<UnresolvedComponent> drafts(LocatedValue spec, Optional<AppKey> key) {
        Optional<LocatedValue> list = checks.required(spec, "components", "Write at least one component");
        if (list.isPresent()
                && list.get().value().isArray()
                && list.get().value().isEmpty()) {
            checks.add(list.get()
                    .problem(ErrorCodes.VALUE, "is empty", "an application has at least one component", "Write one"));
        }
        ComponentReader reader = new ComponentReader(checks, key.map(AppKey::namespace), hooks);
        List<UnresolvedComponent> drafts = list.map(checks::items).orElse(List.of()).stream()
                .filter(checks::isObject)
                .map(reader::read)
                .toList();
        checkUnique(drafts);
        return CamelServiceInjector.add(drafts);
    }

    private List<ComponentSpec> components(
            List<UnresolvedComponent> drafts,
            Optional<AppKey> key,
            ClusterAffinity placement,
            @Nullable Integer startDeadline,
            boolean adopt,
            Fencing fencing,
            Map<String, String> namespaceLabels) {
        ConnectivityReader connectivity = new ConnectivityReader(checks, drafts);
        List<ComponentSpec> components = new ArrayList<>();
        for (UnresolvedComponent draft : drafts) {
            ClusterAffinity affinity = draft.affinity().orElse(placement);
            var dependencies = connectivity.edges(draft);
            components.add(ComponentSpec.builder(
                            draft.name().orElse(""),
                            draft.replicas(),
                            draft.requested().replica())
                    .tiers(draft.tiers())
                    .largestPod(draft.requested().largestPod())
                    .requestOnce(draft.requested().once())
                    .affinity(affinity)
                    .connectivity(dependencies)
                    .manifests(manifests(draft, key))
                    .startDeadlineSeconds(draft.startDeadline().orElse(startDeadline))
                    .adopt(draft.adopt().orElse(adopt))
                    .namespaceLabels(namespaceLabels)
                    .orderedHooks(hooks.isOrdered())
                    .ignoreDifferences(new IgnoredFieldsReader(checks, draft, fencing == Fencing.Strict).read())
                    .serviceLevel(draft.serviceLevel().orElse(null))
                    .spread(draft.spread().orElse(null))
                    .data(draft.data().orElse(null))
                    .run(new RunReader(checks).read(draft, hooks.isOrdered()).orElse(null))
                    .overrides(new OverrideReader(checks, draft).read())
                    .foreignServices(connectivity.foreignServices(draft))
                    .addresses(connectivity.addresses(draft))
                    .build());
        }
        return SharedObjectFinder.resolve(new EntryReader(checks).split(drafts, components));
    }

    /** Returns a component's objects in the order in which they are applied. */
    private List<JsonNode> manifests(UnresolvedComponent draft, Optional<AppKey> key) {
        // a refused document may have containers of any form
        Optional<ComponentKey> permitted = key.filter(
                        any -> draft.data().isPresent() && checks.problems().isEmpty())
                .flatMap(application -> draft.name().map(name -> new ComponentKey(application, name)));
        return draft.manifests().stream()
                .sorted(Comparator.comparing(Manifest::kind))
                .map(object -> permitted
                        .map(component -> DataReader.withPermit(object, component))
                        .orElse(object.object()))
                .toList();
    }

    private void checkUnique(List<UnresolvedComponent> drafts) {
        Map<String, UnresolvedComponent> names = new LinkedHashMap<>();
        Map<String, List<ObjectTiers>> objects = new LinkedHashMap<>();
        for (UnresolvedComponent draft : drafts) {
            draft.name().ifPresent(name -> {
                UnresolvedComponent first = names.putIfAbsent(name, draft);
                if (first != null) {
                    checks.add(draft.at()
                            .field("name")
                            .orElse(draft.at())
                            .problem(
                                    ErrorCodes.DUPLICATE_COMPONENT,
                                    "is \"" + name + "\", as is the component on line "
                                            + first.at().line(),
                                    "each component has a name of its own",
                                    "Rename one of the two"));
                }
            });
            draft.manifests().forEach(object -> checkUnique(draft, object, objects));
        }
    }

    /**
     * The position of a manifest in the document, and the tiers (cloud, fog, edge) that its component may run in; empty
     * = any. Used to find objects of the same name that could end up in one cluster.
     */
    private record ObjectTiers(List<Tier> tiers, LocatedValue at) {
        /**
         * Whether this object and an object with the given tiers could be placed in the same cluster. Each cluster has
         * one tier, so objects with disjoint tiers never conflict.
         */
        boolean overlaps(List<Tier> others) {
            return tiers.isEmpty() || others.isEmpty() || tiers.stream().anyMatch(others::contains);
        }
    }

    private void checkUnique(UnresolvedComponent draft, Manifest object, Map<String, List<ObjectTiers>> objects) {
        List<ObjectTiers> same = objects.computeIfAbsent(object.id(), id -> new ArrayList<>());
        Optional<ObjectTiers> met =
                same.stream().filter(o -> o.overlaps(draft.tiers())).findFirst();
        same.add(new ObjectTiers(draft.tiers(), object.at()));
        if (met.isPresent() && !checks.problems().isFull()) {
            LocatedValue first = met.get().at();
            checks.add(object.at()
                    .problem(
                            ErrorCodes.DUPLICATE_OBJECT,
                            "is " + object.id() + ", as is " + first.path() + " on line " + first.line(),
                            "each object may be given once in an application, or once in each of several tiers",
                            ObjectIds.mayBeShared(ObjectIds.of(object.object()))
                                    ? "List it once: it goes wherever a component that uses it runs"
                                    : "Remove or rename one of the two"));
        }
    }
}
