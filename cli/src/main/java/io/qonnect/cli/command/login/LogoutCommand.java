package io.qonnect.cli.command.login;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.cli.remote.SavedLogin;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "logout",
        header = "Log out",
        description = "Ends a login, and deletes its context.",
        footer = {"", "Example:", "  qonnect logout"})
public final class LogoutCommand extends BaseCommand {
    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The context of the login (default: $QONNECT_CONTEXT, else the current one).")
    @Nullable
    String context;

    @Override
    public Integer call() {
        LoginStore store = new LoginStore(System.getenv());
        String name = store.selected(context);
        if (!store.has(name)) {
            console().data("The context " + SafeText.quoted(name) + " has no login.");
            return ExitCode.OK;
        }
        try {
            store.read(name).ifPresent(LogoutCommand::endAtGateway);
        } catch (RequestFailed failed) {
            console().message(String.valueOf(failed.getMessage()));
            console()
                    .message("The session was not ended at the gateway, so a copy of the context would go on working.");
        }
        store.delete(name);
        console().data("Logged out; the context \"" + name + "\" is deleted.");
        return ExitCode.OK;
    }

    /** Ends a session of OpenID Connect. Other tokens are not the gateway's to revoke. */
    private static void endAtGateway(SavedLogin login) {
        if (login.isSession()) {
            GatewayReply reply = login.httpClient(System.getenv())
                    .post(
                            "/auth/cli/logout",
                            Map.of(
                                    "token",
                                    String.valueOf(login.token()),
                                    "refreshToken",
                                    Objects.requireNonNullElse(login.refreshToken(), "")));
            if (reply.status() != 200) {
                throw RequestFailed.notAccepted(reply.detail());
            }
        }
    }
}
