package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.util.Map;
import java.util.Optional;

/** A reply that was read whole. It may come from a proxy in front of the gateway, so the body need not be JSON. */
public final class GatewayReply {
    private final int status;
    private final byte[] body;
    private final Map<String, String> fields;

    GatewayReply(int status, byte[] body) {
        this.status = status;
        this.body = body;
        fields = FlatJson.read(body).orElse(Map.of());
    }

    public int status() {
        return status;
    }

    public byte[] body() {
        return body.clone();
    }

    /** Returns a scalar field of the body. */
    public Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    public String required(String name) {
        return field(name)
                .orElseThrow(() -> RequestFailed.notAccepted("The server's reply lacks the field " + name
                        + ", so the server is no gateway of QONNECT. Check the address."));
    }

    /** Whether this is a refusal in the gateway's own form (RFC 9457). */
    boolean isOwnRefusal() {
        return fields.containsKey("detail") && fields.containsKey("status");
    }

    /** Returns why the request was refused, as text that is safe to print. */
    public String detail() {
        return field("detail")
                .map(detail -> SafeText.plain(detail, 2_000))
                .orElse("A proxy or another server answers with status " + status
                        + (status / 100 == 3 ? ", and the command line follows no redirect" : "")
                        + ". Check the address, and that the gateway runs.");
    }
}
