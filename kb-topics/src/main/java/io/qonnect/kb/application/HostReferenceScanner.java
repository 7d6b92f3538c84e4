package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.seal.SealedValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the hosts that manifests mention: in commands, variables, ConfigMaps and Secrets. A mention is good evidence of
 * a call. Its absence proves nothing, because an image may have a name built in.
 */
public final class HostReferenceScanner {
    /**
     * Matches a host name with an optional prefix and port. The quantifiers never backtrack, so any text is read in one
     * pass.
     */
    private static final Pattern NAME = Pattern.compile("(://|@)?+(?<![\\w.${-])([a-z0-9][\\w.-]*+)(:\\d{2,5}+)?+");

    private static final Pattern HOST_VARIABLE =
            Pattern.compile("(host|hostname|server|addr|address|service|endpoint)s?$", Pattern.CASE_INSENSITIVE);
    private static final Pattern DOMAIN = Pattern.compile("\\.svc(\\.cluster\\.local)?\\.?$");
    private static final Set<String> RUN_FIELDS = Set.of("command", "args", "env");

    /**
     * Names that their context marks as hosts, such as {@code db} in {@code http://db}, in {@code user@db}, or as the
     * value of {@code DB_HOST}. A suffix {@code .svc} or {@code .svc.cluster.local} is removed.
     */
    private final Set<String> hosts = new HashSet<>();
    /** The texts of the form {@code NAME:NUMBER}. Such a text may be a host with its port, or an image with its tag. */
    private final Set<String> withPort = new HashSet<>();

    public HostReferenceScanner(Collection<JsonNode> manifests) {
        for (JsonNode object : manifests) {
            switch (object.path("kind").asText()) {
                case "ConfigMap" -> object.path("data").properties().forEach(e -> read(e.getKey(), e.getValue()));
                case "Secret" -> readSecret(object);
                default -> readContainers(object.path("spec"), false);
            }
        }
    }

    /**
     * Whether the scanned manifests mention the Service as {@code NAME} or {@code NAME.NAMESPACE}. Use this only for a
     * Service in the same namespace as the manifests.
     */
    public boolean mentions(JsonNode service) {
        return has(service.at("/metadata/name").asText(), service) || mentionsWithNamespace(service);
    }

    /**
     * Whether a Service is mentioned as {@code NAME.NAMESPACE}, the form that manifests of other namespaces must use.
     */
    public boolean mentionsWithNamespace(JsonNode service) {
        JsonNode metadata = service.path("metadata");
        return has(
                metadata.path("name").asText() + "."
                        + metadata.path("namespace").asText(),
                service);
    }

    /**
     * Returns what follows the first dot of each host found, which may be a namespace: {@code shop} for
     * {@code db.shop:5432}. A host without a dot yields the empty string, meaning the manifests' own namespace.
     */
    public Set<String> namespaces() {
        return Stream.concat(hosts.stream(), withPort.stream())
                .map(host -> host.replaceFirst("^[^.:]*\\.?", "").replaceFirst(":.*", ""))
                .collect(Collectors.toSet());
    }

    /**
     * Returns texts from which a scanner learns which of the given Services this one has found, and nothing else. They are
     * the {@link SealedValue#references} of a sealed value.
     *
     * @param own the manifests of the application's Services
     * @param foreign the host names of Services whose ports are not known
     */
    public List<String> referencesTo(List<JsonNode> own, List<String> foreign) {
        Stream<String> listed = own.stream().flatMap(service -> {
            String name = service.at("/metadata/name").asText();
            return Stream.of(
                            name, name + "." + service.at("/metadata/namespace").asText())
                    .filter(host -> has(host, service));
        });
        Set<String> found = new HashSet<>(hosts);
        withPort.forEach(address -> found.add(address.substring(0, address.indexOf(':'))));
        return Stream.concat(listed, foreign.stream().filter(found::contains))
                .map(host -> "://" + host)
                .distinct()
                .toList();
    }

    private boolean has(String host, JsonNode service) {
        return hosts.contains(host)
                || service.at("/spec/ports").findValuesAsText("port").stream()
                        .anyMatch(port -> withPort.contains(host + ":" + port));
    }

    private void readSecret(JsonNode secret) {
        secret.path("stringData").properties().forEach(e -> read(e.getKey(), e.getValue()));
        for (Map.Entry<String, JsonNode> entry : secret.path("data").properties()) {
            SealedValue.of(entry.getValue())
                    .ifPresent(found -> found.references().forEach(text -> read("", text)));
            String encoded = entry.getValue().asText();
            if (encoded.length() % 4 == 0 && encoded.matches("[A-Za-z0-9+/]*+={0,2}")) {
                read(entry.getKey(), new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
            }
        }
    }

    /**
     * Collects the hosts in the commands, arguments and environment of containers.
     *
     * @param inside whether the value lies within one of those fields
     */
    private void readContainers(JsonNode value, boolean inside) {
        if (inside && value.has("name")) {
            read(value.path("name").asText(), value.path("value"));
        } else if (inside && value.isTextual()) {
            read("", value);
        } else if (value.isArray()) {
            value.forEach(item -> readContainers(item, inside));
        } else {
            value.properties().forEach(e -> readContainers(e.getValue(), inside || RUN_FIELDS.contains(e.getKey())));
        }
    }

    private void read(String key, JsonNode text) {
        read(key, text.asText());
    }

    private void read(String key, String text) {
        boolean ofHost = HOST_VARIABLE.matcher(key).find();
        for (Matcher found = NAME.matcher(text); found.find(); ) {
            String written = found.group(2);
            String name = written.contains(".svc") ? DOMAIN.matcher(written).replaceFirst("") : written;
            if (found.group(1) != null || !name.equals(written) || (ofHost && written.equals(text))) {
                hosts.add(name);
            } else if (found.group(3) != null) {
                withPort.add(name + found.group(3));
            }
        }
    }
}
