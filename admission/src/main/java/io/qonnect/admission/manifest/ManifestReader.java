package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.SopsDetector;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.kubernetes.SchemaCheck;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the objects of a component and prepares them for applying. The reader accepts only allowed kinds, flattens
 * {@code kind: List}, and sets the application's namespace. It removes null fields and the fields that servers write
 * ({@link ServerFieldRemover}).
 */
public final class ManifestReader {
    private static final List<String> METADATA = List.of("name", "namespace", "labels", "annotations");
    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    /** Matches the names of Roles and RoleBindings, such as {@code shop:leader-election}. */
    private static final Pattern RBAC_NAME = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9_.:]{0,252}");

    private static final int MAX_NAME_LENGTH = 253;
    private static final String RESERVED_DOMAIN = "qonnect.io";
    private static final int MAX_ANNOTATIONS_LENGTH = 256 * 1024;

    private final ValueChecks checks;
    private final SchemaCheck schema;
    private final Optional<String> namespace;
    private final HookFilter hooks;

    /** Creates a reader. {@code namespace} is empty if the application's namespace is invalid. */
    public ManifestReader(ValueChecks checks, Optional<String> namespace, HookFilter hooks) {
        this.checks = checks;
        this.schema = new SchemaCheck(checks);
        this.hooks = hooks;
        this.namespace = namespace;
    }

    public List<Manifest> read(LocatedValue manifests) {
        List<Manifest> all = new ArrayList<>();
        for (LocatedValue item : checks.items(manifests)) {
            if (checks.problems().isFull()) {
                return all;
            }
            if (checks.isObject(item)) {
                readObject(item, all);
            }
        }
        return all;
    }

    private void readObject(LocatedValue at, List<Manifest> all) {
        Optional<Problem> encrypted = SopsDetector.problem(at);
        if (encrypted.isPresent()) {
            checks.add(encrypted.get());
            return;
        }
        if (isKustomization(at)) {
            checks.add(at.problem(
                    ErrorCodes.KIND_NOT_ALLOWED,
                    "is a Kustomization",
                    "its objects are those that kubectl makes of it",
                    "Name a file with what `kubectl kustomize` prints for its folder"));
            return;
        }
        Optional<String> apiVersion = checks.required(at, "apiVersion", "Write the object's apiVersion")
                .flatMap(checks::text);
        Optional<LocatedValue> kindAt = checks.required(at, "kind", "Write the object's kind");
        Optional<String> kindName = kindAt.flatMap(checks::text);
        if (kindName.isEmpty() || apiVersion.isEmpty()) {
            return;
        }
        if (isList(at, kindName.get())) {
            at.field("items").ifPresent(items -> all.addAll(read(items)));
            return;
        }
        if (hooks.shouldSkip(at)) {
            return;
        }
        Optional<ManifestKind> kind = allowed(kindAt.orElse(at), kindName.get(), apiVersion.get());
        Optional<String> name = metadata(at, kind);
        if (kind.isPresent()) {
            schema.check(at, apiVersion.get(), kindName.get());
        }
        boolean isWellFormed = kind.filter(ManifestKind::hasTemplate).isEmpty()
                || checks.required(at, "spec", "Write the object's spec")
                        .filter(checks::isObject)
                        .isPresent();
        if (kind.isPresent() && name.isPresent() && isWellFormed) {
            // in a custom resource, the template's metadata need not be an object
            kind.get()
                    .templatePath()
                    .flatMap(at::descendant)
                    .flatMap(template -> template.field("metadata"))
                    .filter(metadata -> kind.get().isThirdParty() || checks.isObject(metadata))
                    .ifPresent(metadata -> checkLabels(metadata, false));
            at.field("spec").ifPresent(this::checkTemplateLabels);
            String group = kind.get().isThirdParty() ? "." + ManifestKind.group(apiVersion.get()) : "";
            all.add(new Manifest(kind.get(), kindName.get() + group, name.get(), at, applyForm(at.value())));
        }
    }

    /** Whether the object is a Kustomization, which may omit kind and apiVersion. */
    private static boolean isKustomization(LocatedValue at) {
        String version = at.value().path("apiVersion").asText();
        boolean isBare =
                version.isEmpty() && !at.value().has("kind") && !at.value().has("metadata");
        return version.startsWith("kustomize.config.k8s.io/")
                || (isBare && at.value().path("resources").isArray());
    }

    /** Returns the objects of a List, including nested ones, or the object itself. */
    public static Stream<LocatedValue> flatten(LocatedValue at) {
        return isList(at, at.value().path("kind").asText())
                ? at.field("items").stream()
                        .flatMap(items -> items.items().stream())
                        .flatMap(ManifestReader::flatten)
                : Stream.of(at);
    }

    /**
     * Whether an object is a {@code List}, or a list of one kind such as {@code ConfigMapList}, as {@code kubectl get}
     * prints them.
     */
    private static boolean isList(LocatedValue at, String kind) {
        return kind.endsWith("List")
                && at.value().path("items").isArray()
                && !at.value().has("spec");
    }

    /**
     * Checks the labels of Job and claim templates. Jobs and claims inherit these labels, and a label reserved by
     * QONNECT could make a Job or claim appear to belong to another component.
     */
    private void checkTemplateLabels(LocatedValue spec) {
        spec.field("jobTemplate").flatMap(t -> t.field("metadata")).ifPresent(metadata -> checkLabels(metadata, false));
        spec.field("volumeClaimTemplates").map(LocatedValue::items).orElse(List.of()).stream()
                .flatMap(claim -> claim.field("metadata").stream())
                .forEach(metadata -> checkLabels(metadata, false));
    }

    private Optional<ManifestKind> allowed(LocatedValue at, String name, String apiVersion) {
        Optional<ManifestKind> kind = ManifestKind.of(apiVersion, name);
        if (kind.isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.KIND_NOT_ALLOWED,
                    "an application may have " + ManifestKind.allowed(),
                    RefusedKindHints.suggestAlternative(name)));
        } else if (!kind.get().isWrittenIn(apiVersion)) {
            checks.add(at.problem(
                    ErrorCodes.KIND_NOT_ALLOWED,
                    "is " + at.displayValue() + " of " + SafeText.quoted(apiVersion),
                    "a " + name + " must be of " + kind.get().apiVersion(),
                    "Write apiVersion: " + kind.get().apiVersion()));
        }
        return kind;
    }

    private Optional<String> metadata(LocatedValue at, Optional<ManifestKind> kind) {
        Optional<LocatedValue> metadata = checks.required(at, "metadata", "Write metadata with the object's name");
        if (metadata.isEmpty() || !checks.isObject(metadata.get())) {
            return Optional.empty();
        }
        LocatedValue meta = metadata.get();
        for (LocatedValue field : meta.fields()) {
            if (!METADATA.contains(field.key()) && !ServerFieldRemover.isServerMetadata(field)) {
                checks.add(field.problem(
                        ErrorCodes.UNKNOWN_FIELD,
                        "is not allowed",
                        "fields here are " + String.join(", ", METADATA),
                        hintFor(field.key())));
            }
        }
        meta.field("namespace").ifPresent(this::checkNamespace);
        checkLabels(meta, kind.equals(Optional.of(ManifestKind.Service)));
        return checks.required(meta, "name", "Write the object's name").flatMap(n -> name(n, kind));
    }

    private static String hintFor(String field) {
        String guess = field.equals("generateName") ? "Write name instead" : DidYouMean.hint(field, METADATA);
        return guess.isEmpty() ? "Remove it" : guess;
    }

    private void checkNamespace(LocatedValue at) {
        Optional<String> text = checks.text(at);
        boolean isSpecified = text.filter(rawText -> !rawText.isEmpty()).isPresent();
        if (isSpecified && namespace.isPresent() && !text.equals(namespace)) {
            checks.add(at.wrong(
                    ErrorCodes.FOREIGN_NAMESPACE,
                    "objects go to the namespace of their application, \"" + namespace.get() + "\"",
                    "Remove it"));
        }
    }

    private Optional<String> name(LocatedValue at, Optional<ManifestKind> kind) {
        Optional<String> text = checks.text(at);
        boolean label = kind.filter(k -> k == ManifestKind.Service).isPresent();
        boolean ofRights = kind.filter(k -> k == ManifestKind.Role || k == ManifestKind.RoleBinding)
                .isPresent();
        boolean fits = text.isEmpty()
                || (label ? DnsLabel.is(text.get()) : isSubdomain(text.get()))
                || (ofRights && RBAC_NAME.matcher(text.get()).matches());
        if (!fits) {
            checks.add(at.wrong(
                    ErrorCodes.NAME,
                    label
                            ? "the name of a Service must be a DNS label of at most 63 characters"
                            : "a name must be at most 253 of a-z, 0-9, '-' and '.'",
                    "Rename it"));
        }
        return fits ? text : Optional.empty();
    }

    private void checkLabels(LocatedValue metadata, boolean ofService) {
        for (String section : List.of("labels", "annotations")) {
            Optional<LocatedValue> map = metadata.field(section);
            if (map.isEmpty()) {
                continue;
            }
            int size = checks.texts(withoutNullFields(map.get())).entrySet().stream()
                    .mapToInt(e -> bytes(e.getKey()) + bytes(e.getValue()))
                    .sum();
            if (size > MAX_ANNOTATIONS_LENGTH) {
                checks.add(map.get()
                        .problem(
                                ErrorCodes.TOO_LARGE,
                                "are " + size + " bytes long",
                                "at most " + MAX_ANNOTATIONS_LENGTH + " are taken",
                                "Shorten them"));
            }
            boolean takesCallers = ofService && section.equals("annotations");
            map.get()
                    .field(CrossAppServiceRef.CALLERS)
                    .filter(any -> takesCallers)
                    .flatMap(CallersAnnotationCheck::problem)
                    .ifPresent(checks::add);
            map.get().fields().stream()
                    .filter(f -> !takesCallers || !f.key().equals(CrossAppServiceRef.CALLERS))
                    .filter(f -> isReservedKey(f.key()) && !checks.problems().isFull())
                    .forEach(f -> checks.add(f.problem(
                            ErrorCodes.RESERVED_LABEL,
                            "is in the domain qonnect.io",
                            "labels and annotations of that domain are written by QONNECT alone, except the annotation "
                                    + CrossAppServiceRef.CALLERS + " of a Service",
                            "Remove it")));
        }
    }

    /** Leaves out fields without a value, as {@code kubectl apply} does. */
    private static LocatedValue withoutNullFields(LocatedValue map) {
        return map.value().isObject() ? map.withSameStructure(withoutNulls(map.value())) : map;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Whether a text can be the name of a Secret, a ConfigMap or a workload. */
    public static boolean isSubdomain(String name) {
        return name.length() <= MAX_NAME_LENGTH && SUBDOMAIN.matcher(name).matches();
    }

    private static boolean isReservedKey(String key) {
        String domain = key.substring(0, Math.max(0, key.indexOf('/')));
        return domain.equals(RESERVED_DOMAIN) || domain.endsWith("." + RESERVED_DOMAIN);
    }

    private ObjectNode applyForm(JsonNode written) {
        ObjectNode object = (ObjectNode) withoutNulls(written);
        ServerFieldRemover.remove(object);
        object.withObject("/metadata").put("namespace", namespace.orElse(""));
        return object;
    }

    private static JsonNode withoutNulls(JsonNode node) {
        if (node instanceof ObjectNode object) {
            ObjectNode copy = object.objectNode();
            object.properties().stream()
                    .filter(e -> !e.getValue().isNull())
                    .forEach(e -> copy.set(e.getKey(), withoutNulls(e.getValue())));
            return copy;
        }
        if (node instanceof ArrayNode list) {
            ArrayNode copy = list.arrayNode();
            list.forEach(item -> copy.add(withoutNulls(item)));
            return copy;
        }
        return node;
    }
}
