package io.qonnect.cli.command.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the rights that a gateway reports for a user into words. */
final class RightsFormatter {
    private RightsFormatter() {}

    static String sentence(GatewayReply session) {
        JsonNode rights = Json.tryRead(session.body(), JsonNode.class)
                .orElse(MissingNode.getInstance())
                .path("rights");
        List<String> parts = new ArrayList<>();
        namespaces(rights.path("view")).ifPresent(names -> parts.add("view " + names));
        namespaces(rights.path("change")).ifPresent(names -> parts.add("change " + names));
        if (rights.path("operate").asBoolean()) {
            parts.add("operate clusters");
        }
        return parts.isEmpty()
                ? "You have no rights yet. "
                        + SafeText.plain(
                                session.field("whyNoRights")
                                        .orElse(
                                                "Rights in a namespace without applications show once you publish there."),
                                2_000)
                : "You may " + String.join("; ", parts) + ".";
    }

    private static Optional<String> namespaces(JsonNode set) {
        List<String> names = set.path("names")
                .valueStream()
                .map(name -> SafeText.plain(name.asText()))
                .sorted()
                .toList();
        return set.path("all").asBoolean()
                ? Optional.of("all namespaces")
                : Optional.of(DisplayFormatter.firstNames(names)).filter(text -> !text.isEmpty());
    }
}
