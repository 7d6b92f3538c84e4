package io.qonnect.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.cli.command.inspect.GetCommand;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class EtcdOptionTest {
    private static final String LEADER = base64("/qonnect/prod/leader");

    /** An installation by Helm has no context that names the endpoints of etcd. */
    @Test
    void usesGivenEtcdWithoutContext() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v3/", exchange -> {
            String asked = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String held = "{\"kvs\": [{\"value\": \"" + base64("lead-2") + "\", \"create_revision\": \"9\"}]}";
            byte[] answer = (asked.contains(LEADER) ? held : "{}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        try {
            String etcd = "127.0.0.1:" + server.getAddress().getPort();
            assertThat(EtcdOption.leaseEpoch(members("--etcd", "127.0.0.1:1," + etcd)))
                    .isEqualTo(9);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void explainsUnknownLead() {
        List<DiagnosisInput.Etcd> none = members();
        assertThat(EtcdOption.leaseEpoch(none)).isNull();
        assertThat(EtcdOption.whyUnknown(none)).isEqualTo("give it with --etcd URL");
        List<DiagnosisInput.Etcd> silent = members("--etcd", "127.0.0.1:1");
        assertThat(EtcdOption.leaseEpoch(silent)).isNull();
        assertThat(EtcdOption.whyUnknown(silent)).isEqualTo("http://127.0.0.1:1 does not answer: no connection");
    }

    private static List<DiagnosisInput.Etcd> members(String... etcd) {
        List<String> arguments = new ArrayList<>(List.of("leads", "--bootstrap-servers", "kafka:9092"));
        arguments.addAll(List.of(etcd));
        GetCommand get = new GetCommand();
        new CommandLine(get).parseArgs(arguments.toArray(String[]::new));
        return get.etcd.members(get.connection, "prod");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
