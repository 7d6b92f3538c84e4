package io.qonnect.gateway;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.gateway.vertx.GatewayLimits;
import io.qonnect.gateway.vertx.TrustedProxies;
import io.qonnect.telemetry.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a gateway, except those of its login.
 *
 * @param startedByUp whether {@code qonnect up} started this installation on one machine; health checks then suggest
 *     {@code qonnect logs} and accept topics without replicas
 * @param example the sentence by which the console says that the federation is made up; null = it is not
 */
record GatewaySettings(
        InetSocketAddress address,
        GatewayLimits limits,
        boolean startedByUp,
        @Nullable String example) {
    static final String EXAMPLE = "QONNECT_GATEWAY_EXAMPLE";
    static final String STARTED_BY = "QONNECT_GATEWAY_STARTED_BY";
    static final String ADDRESS = "QONNECT_GATEWAY_ADDRESS";
    static final String REQUESTS_PER_SECOND = "QONNECT_GATEWAY_REQUESTS_PER_SECOND";
    static final String STREAMS = "QONNECT_GATEWAY_STREAMS";
    static final String STREAMS_PER_USER = "QONNECT_GATEWAY_STREAMS_PER_USER";
    static final String COMMANDS = "QONNECT_GATEWAY_COMMANDS";
    static final String TRUSTED_PROXIES = "QONNECT_GATEWAY_TRUSTED_PROXIES";

    private static final int DEFAULT_PORT = 8480;
    private static final InetSocketAddress DEFAULT_ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), DEFAULT_PORT);

    /** Reads the settings, and adds a sentence for each one that cannot be used. */
    static GatewaySettings of(Map<String, String> environment, List<String> problems) {
        EnvironmentReader reader = new EnvironmentReader(environment, problems);
        return new GatewaySettings(
                reader.parse(
                                ADDRESS,
                                ListenAddress.FORM,
                                text -> ListenAddress.parse(text).filter(parsed -> !parsed.isUnresolved()))
                        .orElse(DEFAULT_ADDRESS),
                new GatewayLimits(
                        limit(reader, REQUESTS_PER_SECOND, 100),
                        limit(reader, STREAMS, 1_000),
                        limit(reader, STREAMS_PER_USER, 50),
                        limit(reader, COMMANDS, GatewayLimits.DEFAULT_COMMANDS),
                        reader.parse(TRUSTED_PROXIES, TrustedProxies.FORM, TrustedProxies::parse)
                                .orElse(TrustedProxies.NONE)),
                "up".equals(environment.get(STARTED_BY)),
                Optional.ofNullable(environment.get(EXAMPLE))
                        .filter(text -> !text.isBlank())
                        .orElse(null));
    }

    private static int limit(EnvironmentReader reader, String variable, int otherwise) {
        return (int) reader.number(variable, 1, 999_999, otherwise);
    }
}
