package io.qonnect.cli.command.login;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.kubectl.PortForward;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "console",
        header = "Open the web console",
        description =
                "Opens the console of a federation that `install` has set up, through kubectl. Runs until you press Ctrl-C.",
        footer = {"", "Example:", "  qonnect console"})
public final class ConsoleCommand extends BaseCommand {
    private static final int GATEWAY_PORT = 8480;

    @Option(names = "--port", paramLabel = "PORT", description = "The port on 127.0.0.1. Default: a free one.")
    int port;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        KubeContext cluster = connection
                .installation()
                .orElseThrow(
                        () -> RequestFailed.notAccepted(
                                "The selected context is not one of `install`. For `up` and `login`, `context` shows the gateway, whose address is that of the console."))
                .cluster();
        String token = cluster.kubectl()
                .run("create", "token", "qonnect-console", "--duration=8h")
                .orFail(
                        "There is no token for the console. With another login than kubernetes, open the gateway's own address.")
                .strip();
        PortForward forward = PortForward.open(cluster, "service/qonnect-gateway", port, GATEWAY_PORT);
        String link =
                "http://127.0.0.1:" + forward.port() + "/#token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
        console().message("This link may change everything, for up to 8 hours. Ctrl-C closes the port.");
        console().data(link);
        Optional<String> browser = BrowserOpener.program(System.getenv(), System.getProperty("os.name"));
        if (browser.isPresent()) {
            BrowserOpener.open(browser.get(), redirectTo(link).toString(), console());
        }
        forward.process().waitFor();
        throw RequestFailed.notAccepted("The connection to the gateway has ended. Run the command again.");
    }

    /** Writes a private page that leads to the link, because other users can see the arguments of a browser. */
    private static Path redirectTo(String link) throws IOException {
        Path page = Files.createTempFile("qonnect-console-", ".html");
        page.toFile().deleteOnExit();
        return Files.writeString(page, "<meta http-equiv=\"refresh\" content=\"0;url=" + link + "\">");
    }
}
