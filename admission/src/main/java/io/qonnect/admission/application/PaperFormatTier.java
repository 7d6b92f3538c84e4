package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.ManifestReader;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The objects of one tier in the QONNECT research paper's application format, and their references to the addresses of
 * other tiers.
 */
final class PaperFormatTier {
    static final List<Tier> TIERS = List.of(Tier.cloud, Tier.fog, Tier.edge);

    private static final Pattern ADDRESS = Pattern.compile("\\[([A-Z]+)_CLUSTER_IP]");
    private static final Pattern FILE = Pattern.compile("[^\\n]{1,255}\\.(yaml|yml|json)");

    private final Tier tier;
    private final LocatedValue at;
    private final List<LocatedValue> items;
    private final List<Address> addresses = new ArrayList<>();

    /**
     * One occurrence of a placeholder for a cluster's address, such as {@code [FOG_CLUSTER_IP]}.
     *
     * @param at the text value that contains the placeholder
     * @param text the placeholder
     * @param tier empty = there is no such tier
     */
    record Address(LocatedValue at, String text, Optional<Tier> tier) {}

    /** A Service of the tier, and its first port. */
    record Endpoint(String name, int port) {}

    private PaperFormatTier(Tier tier, LocatedValue at, List<LocatedValue> items) {
        this.tier = tier;
        this.at = at;
        this.items = items.stream().flatMap(ManifestReader::flatten).toList();
        this.items.forEach(this::collect);
    }

    /**
     * Reads the manifests in a field such as {@code cloud_svc}, which holds a list of objects or a string of YAML
     * documents. A file name is rejected, because files must be inlined before the application is published.
     */
    static PaperFormatTier read(Tier tier, LocatedValue at, ValueChecks checks) {
        if (!at.value().isTextual()) {
            return new PaperFormatTier(tier, at, checks.items(at));
        }
        String text = at.value().textValue();
        if (isFile(text)) {
            checks.add(at.wrong(
                    ErrorCodes.FIELD_NOT_ENFORCED,
                    "it must be the objects themselves, for only its owner can read that file",
                    "Publish it with `qonnect publish -f`, which puts the file's content there"));
            return new PaperFormatTier(tier, at, List.of());
        }
        ReadResult<List<LocatedValue>> documents = StrictDocumentParser.readAll(text.getBytes(StandardCharsets.UTF_8));
        documents.problems().forEach(p -> checks.add(p.withFile(fieldOf(tier))));
        return new PaperFormatTier(
                tier,
                at,
                documents.value().orElse(List.of()).stream()
                        .map(d -> d.withFile(fieldOf(tier)))
                        .toList());
    }

    static boolean isFile(String text) {
        return FILE.matcher(text.strip()).matches();
    }

    static String fieldOf(Tier tier) {
        return tier.name() + "_svc";
    }

    static String placeholderOf(Tier tier) {
        return "[" + tier.name().toUpperCase(Locale.ROOT) + "_CLUSTER_IP]";
    }

    private void collect(LocatedValue located) {
        if (located.value().isTextual()) {
            Matcher matcher = ADDRESS.matcher(located.value().textValue());
            while (matcher.find()) {
                addresses.add(new Address(located, matcher.group(), tierOf(matcher.group(1))));
            }
        }
        located.fields().forEach(this::collect);
        located.items().forEach(this::collect);
    }

    private static Optional<Tier> tierOf(String name) {
        return TIERS.stream()
                .filter(t -> t.name().toUpperCase(Locale.ROOT).equals(name))
                .findFirst();
    }

    Tier tier() {
        return tier;
    }

    String name() {
        return tier.name();
    }

    String field() {
        return fieldOf(tier);
    }

    LocatedValue at() {
        return at;
    }

    List<Address> addresses() {
        return List.copyOf(addresses);
    }

    /** Returns the objects, with placeholders such as {@code [FOG_CLUSTER_IP]} converted to the current syntax. */
    LocatedValue converted() {
        return at.list(items.stream().map(i -> i.mapTexts(this::converted)).toList());
    }

    private String converted(String text) {
        return ADDRESS.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(tierOf(match.group(1))
                        .filter(t -> t != tier)
                        .map(t -> "${" + t.name() + ".host}")
                        .orElse(match.group())));
    }

    /** Returns a list of the objects for messages, such as {@code Service details, Deployment details-v1}. */
    String objects() {
        return items.stream()
                .map(i -> i.value().path("kind").asText() + " "
                        + i.value().at("/metadata/name").asText())
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the alphabetically first Service among these manifests that has a port. Any Service will do, because in
     * the research paper's format callers use only the address of the cluster.
     */
    Optional<Endpoint> service() {
        return items.stream()
                .map(LocatedValue::value)
                .filter(o -> o.path("kind").asText().equals("Service"))
                .filter(o -> o.at("/spec/ports/0/port").isInt())
                .map(o -> new Endpoint(
                        o.at("/metadata/name").asText(),
                        o.at("/spec/ports/0/port").asInt()))
                .min(Comparator.comparing(Endpoint::name));
    }
}
