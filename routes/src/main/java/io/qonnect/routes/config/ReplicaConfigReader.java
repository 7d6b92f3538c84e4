package io.qonnect.routes.config;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.KeyringFile;
import io.qonnect.connections.PartitionCountSetting;
import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.trimming.TrimLimits;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the configuration from environment variables, and collects all problems instead of stopping at the first. */
public final class ReplicaConfigReader {
    private static final String ENDPOINTS = "QONNECT_ETCD_ENDPOINTS";
    private static final String NAME = "QONNECT_NAME";
    private static final String STATE = "QONNECT_STATE_DIR";
    private static final String ROUTES = "QONNECT_ROUTES_DIR";
    private static final String LOG_RECORDS = "QONNECT_LOG_RECORDS";
    private static final String LOG_MEGABYTES = "QONNECT_LOG_MEGABYTES";
    private static final long MAX_LOG_SIZE = 999_999_999_999L;

    private final Map<String, String> variables;
    private final List<String> problems = new ArrayList<>();
    private final EnvironmentReader environment;

    public ReplicaConfigReader(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
        environment = new EnvironmentReader(this.variables, problems);
    }

    /** Returns one sentence per problem; empty = the configuration is valid. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** Returns the configuration; empty = there are problems. */
    public Optional<ReplicaConfig> replica() {
        KafkaConnectionSettings kafka = KafkaConnectionSettings.of(variables, problems);
        EtcdConnectionSettings etcd = EtcdConnectionSettings.of(variables, endpoints(), problems);
        String system = environment.systemId();
        String name = environment
                .required(NAME, "a DNS label such as lead-1")
                .flatMap(set -> environment.dnsLabel(NAME))
                .orElse("");
        TimeoutProfile profile = TimeoutProfile.of(variables, problems);
        folder(STATE);
        Path routes = folder(ROUTES);
        TrimLimits trim = trim();
        Path ready = environment.readyFile();
        KeyringFile keys = KeyringFile.of(environment).orElse(null);
        int partitions = PartitionCountSetting.read(environment);
        if (!problems.isEmpty()) {
            return Optional.empty();
        }
        LeadCoreSettings settings =
                profile.choose(LeadCoreSettings.defaults(system, name), LeadCoreSettings.fast(system, name));
        return Optional.of(
                new ReplicaConfig(kafka, etcd, settings.withTrim(trim), profile, partitions, ready, routes, keys));
    }

    private TrimLimits trim() {
        TrimLimits limits = TrimLimits.DEFAULT;
        long records = environment.number(LOG_RECORDS, 1, MAX_LOG_SIZE, limits.records());
        long megabytes = environment.number(LOG_MEGABYTES, 1, MAX_LOG_SIZE, limits.bytes() >> 20);
        boolean adaptive = environment.optional(LOG_RECORDS).isEmpty()
                && environment.optional(LOG_MEGABYTES).isEmpty();
        return new TrimLimits(records, megabytes << 20, limits.perApplication(), adaptive);
    }

    private List<String> endpoints() {
        List<String> endpoints = new ArrayList<>();
        for (String part : environment
                .required(ENDPOINTS, "http://host:port, separated by commas")
                .orElse("")
                .split(",", -1)) {
            String endpoint = part.trim();
            if (!endpoint.isEmpty()) {
                checkEndpoint(endpoint);
                endpoints.add(endpoint);
            }
        }
        return endpoints;
    }

    private void checkEndpoint(String endpoint) {
        try {
            URI uri = new URI(endpoint);
            boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (http && uri.getHost() != null && uri.getPort() > 0) {
                return;
            }
        } catch (URISyntaxException e) {
            // the invalid endpoint is reported below, together with all other invalid endpoints
        }
        problems.add(ENDPOINTS + " names \"" + endpoint + "\"; it must be http://host:port or https://host:port.");
    }

    private @Nullable Path folder(String variable) {
        return environment
                .path(variable, "a folder that exists", Files::isDirectory)
                .orElse(null);
    }
}
