package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The token of a saved login, which is renewed and saved again when the gateway refuses it. */
final class SavedTokenSource implements TokenSource {
    private final LoginStore store;
    private final String context;
    private final GatewayHttpClient http;
    private SavedLogin login;

    SavedTokenSource(LoginStore store, String context, SavedLogin login, GatewayHttpClient http) {
        this.store = store;
        this.context = context;
        this.login = login;
        this.http = http;
    }

    @Override
    public @Nullable String token() {
        return login.token();
    }

    @Override
    public boolean renew() {
        if (login.refreshToken() == null && login.tokenCommand() == null) {
            return false;
        }
        Optional<SavedLogin> renewed = store.locked(() -> store.read(context)
                .filter(saved -> saved.gateway().equals(login.gateway()))
                .map(this::renewUnlessOthersDid));
        renewed.ifPresent(saved -> login = saved);
        return renewed.isPresent();
    }

    private SavedLogin renewUnlessOthersDid(SavedLogin saved) {
        if (!Objects.equals(saved.token(), login.token())) {
            return saved;
        }
        String command = saved.tokenCommand();
        SavedLogin renewed = command == null
                ? renewAtGateway(saved)
                : saved.withTokens(CredentialReader.tokenOfCommand(command), null);
        store.write(context, renewed);
        return renewed;
    }

    private SavedLogin renewAtGateway(SavedLogin saved) {
        GatewayReply reply = http.post("/auth/cli/renew", Map.of("refreshToken", String.valueOf(saved.refreshToken())));
        if (reply.status() != 200) {
            throw RequestFailed.notAccepted("Your login at " + login.gateway() + " cannot be renewed. " + reply.detail()
                    + (reply.status() == 401 ? " " + remedy() : ""));
        }
        return saved.withTokens(
                CredentialReader.token(reply.required("token"), "The gateway's reply"),
                reply.field("refreshToken").orElse(null));
    }

    @Override
    public String remedy() {
        return "Log in again: " + SuggestedCommandFormatter.PROGRAM + " login " + login.gateway()
                + (context.equals(login.gateway().contextName()) ? "" : " --context " + context);
    }
}
