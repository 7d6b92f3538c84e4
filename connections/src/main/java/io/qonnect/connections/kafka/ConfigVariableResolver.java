package io.qonnect.connections.kafka;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Resolves variables such as {@code ${file:/etc/secret.properties:password}} in settings with Kafka's config providers,
 * once for all clients of the process.
 */
final class ConfigVariableResolver {
    private static final String PROVIDERS = "config.providers";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}:]+):[^}]*}");

    private ConfigVariableResolver() {}

    static boolean isProviderSetting(String name) {
        return name.equals(PROVIDERS) || name.startsWith(PROVIDERS + ".");
    }

    /**
     * Returns the settings with all variables resolved, without the settings of the providers.
     *
     * @param problems receives one sentence per problem, without any value
     */
    static Map<String, String> resolve(Map<String, String> settings, List<String> problems) {
        if (!settings.containsKey(PROVIDERS)) {
            return settings;
        }
        Map<String, String> resolved = new TreeMap<>();
        try {
            new AbstractConfig(new ConfigDef(), settings, false)
                    .originalsStrings()
                    .forEach((name, value) -> {
                        if (!isProviderSetting(name)) {
                            resolved.put(name, value);
                        }
                    });
        } catch (KafkaException refused) {
            problems.add("config.providers cannot be used: " + AuthFailureExplainer.reason(refused) + ".");
            return settings;
        }
        List<String> providers = List.of(settings.get(PROVIDERS).split("\\s*,\\s*", -1));
        settings.forEach((name, written) -> {
            Matcher variable = VARIABLE.matcher(written);
            while (variable.find()) {
                if (providers.contains(variable.group(1))
                        && resolved.getOrDefault(name, "").contains(variable.group())) {
                    problems.add(name + " has " + variable.group() + ", for which there is no value.");
                }
            }
        });
        return resolved;
    }
}
