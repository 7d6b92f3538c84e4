package io.qonnect.cli.command.login;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.remote.GatewayHttpClient;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Logs a user in by a code that the user enters in a browser on any machine (RFC 8628). */
final class DeviceCodeLogin {
    /** The time that RFC 8628 adds to the pause each time the provider says {@code slow_down}. */
    private static final long SLOW_DOWN_SECONDS = 5;

    private DeviceCodeLogin() {}

    /** Returns the gateway's reply with the tokens. */
    static GatewayReply logIn(GatewayHttpClient gateway, Console console) throws InterruptedException {
        GatewayReply code = gateway.post("/auth/cli/device", Map.of());
        if (code.status() != 200) {
            throw RequestFailed.notAccepted(
                    code.detail() + " Without --device-code, you log in through a browser on this machine.");
        }
        console.message("Open " + SafeText.plain(code.required("url"), 2_000) + " on any machine, and confirm the code "
                + SafeText.plain(code.required("userCode")) + ".");
        long pause = seconds(code, "interval");
        for (long left = seconds(code, "expiresIn"); left > 0; left -= pause) {
            TimeUnit.SECONDS.sleep(pause);
            GatewayReply reply = gateway.post("/auth/cli/poll", Map.of("attempt", code.required("attempt")));
            if (reply.status() == 200) {
                return reply;
            }
            boolean isBusy = reply.status() == 429 || reply.status() >= 500;
            if (reply.status() != 202 && !isBusy) {
                throw RequestFailed.notAccepted("The login failed. " + reply.detail());
            }
            if (isBusy) {
                console.message(reply.detail());
            }
            if (isBusy || reply.field("slowDown").equals(Optional.of("true"))) {
                pause += SLOW_DOWN_SECONDS;
            }
        }
        throw RequestFailed.notAccepted("The code has expired before anybody confirmed it. Log in again.");
    }

    private static long seconds(GatewayReply code, String field) {
        return code.field(field)
                .filter(text -> text.matches("[1-9][0-9]{0,5}"))
                .map(Long::parseLong)
                .orElse(1L);
    }
}
