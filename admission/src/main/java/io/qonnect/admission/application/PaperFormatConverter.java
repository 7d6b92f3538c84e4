package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts the Application format of the QONNECT research paper ({@code swarmchestrate.tu-berlin.de/v1}) to the current
 * format. Each tier file becomes a component in that tier, the weights are kept, and {@code [FOG_CLUSTER_IP]} becomes
 * <code>${fog.host}</code>. Problems refer to the original document. Labels do not affect placement.
 */
public final class PaperFormatConverter {
    public static final String API_VERSION = "swarmchestrate.tu-berlin.de/v1";

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());
    private final Map<Tier, PaperFormatTier> tiers = new LinkedHashMap<>();
    private final List<Tier> order = new ArrayList<>();
    private final LocatedValue root;

    private PaperFormatConverter(LocatedValue root) {
        this.root = root;
    }

    /** Whether a document declares the format of the QONNECT research paper. */
    public static boolean is(LocatedValue document) {
        return document.field("apiVersion")
                .filter(v -> API_VERSION.equals(v.value().textValue()))
                .isPresent();
    }

    /**
     * Returns {@code cloud_svc}, {@code fog_svc} and {@code edge_svc}: the fields that hold manifests or name their
     * file.
     */
    public static List<String> tierFields() {
        return PaperFormatTier.TIERS.stream().map(PaperFormatTier::fieldOf).toList();
    }

    /**
     * Reads a document in the research paper's format. {@link #document} then returns it in the current format, and
     * {@link #problems} returns its errors.
     */
    static PaperFormatConverter convert(LocatedValue root) {
        PaperFormatConverter form = new PaperFormatConverter(root);
        List<String> fields = new ArrayList<>(List.of("apiVersion", "kind", "metadata"));
        fields.addAll(tierFields());
        form.checks.fields(root, fields, UnimplementedFields.DOCUMENT);
        root.field("metadata")
                .filter(m -> m.value().isObject())
                .ifPresent(m -> form.checks.fields(
                        ApplicationReader.withoutToolFields(m), List.of("name", "namespace", "qos"), List.of()));
        for (Tier tier : PaperFormatTier.TIERS) {
            root.field(PaperFormatTier.fieldOf(tier))
                    .ifPresent(at -> form.tiers.put(tier, PaperFormatTier.read(tier, at, form.checks)));
        }
        if (form.tiers.isEmpty()) {
            form.checks.add(root.problem(
                    ErrorCodes.MISSING,
                    "has no objects",
                    "at least one of " + String.join(", ", tierFields()) + " must be given",
                    "Write the tier's manifests there, or name their file"));
        }
        form.order.addAll(form.tiers.keySet());
        return form;
    }

    List<Problem> problems() {
        convertPlaceholders();
        return checks.problems().list();
    }

    private void convertPlaceholders() {
        for (PaperFormatTier tier : tiers.values()) {
            for (PaperFormatTier.Address address : tier.addresses()) {
                boolean known = address.tier().map(tiers::containsKey).orElse(false);
                boolean own = address.tier().filter(tier.tier()::equals).isPresent();
                if (!known || own) {
                    checks.add(address.at()
                            .problem(
                                    ErrorCodes.PLACEHOLDER,
                                    "holds " + SafeText.plain(address.text()),
                                    own
                                            ? "a tier does not need the address of its own cluster"
                                            : "it must be the address of another tier that has objects",
                                    own ? "Write the name of the Service" : "Correct it, or add that tier"));
                }
            }
        }
    }

    /** Returns the converted document. */
    LocatedValue document() {
        LocatedValue spec = root.withValue(object());
        if (!tiers.isEmpty()) {
            spec = spec.with(
                    "components",
                    root.list(tiers.values().stream().map(this::component).toList()));
        }
        LocatedValue metadata = root.field("metadata").orElse(null);
        Optional<LocatedValue> qos = metadata == null ? Optional.empty() : metadata.field("qos");
        if (qos.isPresent()) {
            spec = spec.with("qos", qos.get().withValue(object()).with("weights", qos.get()));
        }
        LocatedValue document = root.withValue(object().put("apiVersion", ApplicationReader.API_VERSION));
        Optional<LocatedValue> kind = root.field("kind");
        document = kind.isPresent() ? document.with("kind", kind.get()) : document;
        if (metadata != null) {
            LocatedValue bare =
                    metadata.value().isObject() ? metadata.without("labels").without("qos") : metadata;
            document = document.with("metadata", withoutUnknownFields(bare));
        }
        return document.with("spec", spec);
    }

    /** Removes all metadata fields except name and namespace. Unknown fields have already been reported as problems. */
    private static LocatedValue withoutUnknownFields(LocatedValue metadata) {
        LocatedValue known = metadata;
        for (LocatedValue field : metadata.fields()) {
            if (!List.of("name", "namespace").contains(field.key())) {
                known = known.without(field.key());
            }
        }
        return known;
    }

    private LocatedValue component(PaperFormatTier tier) {
        LocatedValue component = tier.at()
                .withValue(object().put("name", tier.name()).put("tier", tier.name()))
                .with("manifests", tier.converted());
        List<LocatedValue> edges = new ArrayList<>();
        for (Tier target : targets(tier)) {
            ObjectNode edge = object().put("target", target.name());
            PaperFormatTier provider = tiers.get(target);
            if (provider != null) {
                provider.service().ifPresent(s -> edge.put("service", s.name()).put("port", s.port()));
            }
            edges.add(tier.at().withValue(edge));
        }
        return edges.isEmpty()
                ? component
                : component.with("connectivity", tier.at().list(edges));
    }

    private Set<Tier> targets(PaperFormatTier tier) {
        return tier.addresses().stream()
                .flatMap(a -> a.tier().stream())
                .filter(t -> t != tier.tier() && tiers.containsKey(t))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Rewrites a problem of the converted document so that it refers to the original document. Returns empty if the
     * conversion has already reported the problem.
     */
    Optional<Problem> asWritten(Problem problem) {
        String path = problem.path();
        if (path.equals("spec.components")) {
            return Optional.empty();
        }
        for (int i = 0; i < order.size(); i++) {
            String field = PaperFormatTier.fieldOf(order.get(i));
            path = renamed(path, "spec.components[" + i + "].manifests", field);
            path = renamed(path, "spec.components[" + i + "]", field);
        }
        path = renamed(path, "spec.qos.weights", "metadata.qos");
        return Optional.of(new Problem(
                problem.code(),
                path,
                problem.line(),
                problem.column(),
                problem.found(),
                problem.allowed(),
                problem.fix(),
                problem.file()));
    }

    private static String renamed(String path, String from, String to) {
        return path.startsWith(from) ? to + path.substring(from.length()) : path;
    }

    /** Returns notes that tell the user what each field and placeholder of the original document was converted to. */
    FormatConversion conversion() {
        List<String> notes = new ArrayList<>();
        Set<String> addresses = new LinkedHashSet<>();
        for (PaperFormatTier tier : tiers.values()) {
            Set<Tier> targets = targets(tier);
            notes.add(tier.field() + " became component " + tier.name() + " in tier " + tier.name() + ": "
                    + tier.objects() + (targets.isEmpty() ? "" : "; it consumes " + names(targets)));
            targets.forEach(t -> addresses.add(PaperFormatTier.placeholderOf(t) + " became ${" + t.name()
                    + ".host}, the address of the cluster" + " that runs " + t.name()));
        }
        notes.addAll(addresses);
        notes.add("metadata.qos became qos.weights; pricing is called cost");
        return new FormatConversion(API_VERSION, notes, List.of());
    }

    private static String names(Set<Tier> tiers) {
        return tiers.stream().map(Tier::name).collect(Collectors.joining(" and "));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
