package io.qonnect.client.kubectl;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.process.Program;
import io.qonnect.client.text.DisplayFormatter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A {@code kubectl port-forward} on loopback, which ends with this process at the latest. */
public record PortForward(Process process, int port) {
    private static final Pattern LISTENING = Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d+)");
    private static final int TIMEOUT_SECONDS = 30;

    /** Starts to forward, and returns once the local port is open. The local port 0 means any free one. */
    public static PortForward open(KubeContext cluster, String target, int localPort, int remotePort) {
        Process process = cluster.kubectlWithoutTimeout()
                .start(List.of("port-forward", "--address=127.0.0.1", target, localPort + ":" + remotePort));
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        CompletableFuture<String> errors = Program.inBackground(() -> Program.text(process.getErrorStream()));
        CompletableFuture<Integer> opened = new CompletableFuture<>();
        // kubectl prints a line for each connection, and would block if nobody read on
        var _ = Program.inBackground(() -> {
            process.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .flatMap(line -> LISTENING.matcher(line).results())
                    .forEach(found -> opened.complete(Integer.valueOf(found.group(1))));
            return opened.complete(0);
        });
        int port =
                opened.completeOnTimeout(0, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        if (port == 0) {
            String reason = errors.completeOnTimeout("the cluster does not answer", 1, TimeUnit.SECONDS)
                    .join()
                    .strip();
            process.destroy();
            throw RequestFailed.notAccepted(
                    "kubectl cannot reach " + target + " in " + cluster.name() + ": " + DisplayFormatter.plain(reason));
        }
        return new PortForward(process, port);
    }
}
