package io.qonnect.gateway.vertx;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.kb.record.Json;
import java.util.List;

/** Reads the body of a request that runs a command. It ignores unknown fields, so that a newer command line can say more about its terminal. */
final class CommandRequestReader {
    /** Quoting a document as a text of JSON at most doubles its size. */
    static final int MAX_BYTES = 2 * StrictDocumentParser.LIMIT + 256 * 1024;

    private static final int MAX_ARGUMENTS = 1_000;
    private static final int MAX_ARGUMENT_CHARS = 64 * 1024;
    private static final int MAX_PROGRAM_CHARS = 1_024;
    private static final int MAX_COLUMNS = 10_000;

    private CommandRequestReader() {}

    static CommandRequest read(byte[] body) {
        JsonNode request =
                Json.tryRead(body, JsonNode.class).orElseThrow(() -> invalid("The body must be a JSON object."));
        JsonNode document = request.path("document");
        if (request.hasNonNull("document") && !document.isTextual()) {
            throw invalid("The field document must be a text.");
        }
        return new CommandRequest(
                arguments(request.path("arguments")), terminal(request.path("terminal")), document.textValue());
    }

    private static List<String> arguments(JsonNode list) {
        if (!list.isArray() || !list.valueStream().allMatch(JsonNode::isTextual)) {
            throw invalid("The field arguments must be a list of texts, such as [\"get\", \"apps\"].");
        }
        List<String> arguments = list.valueStream().map(JsonNode::asText).toList();
        if (arguments.size() > MAX_ARGUMENTS
                || arguments.stream().mapToInt(String::length).sum() > MAX_ARGUMENT_CHARS) {
            throw invalid("A command may have at most " + MAX_ARGUMENTS + " arguments, with " + MAX_ARGUMENT_CHARS
                    + " characters in all.");
        }
        return arguments;
    }

    private static Terminal terminal(JsonNode terminal) {
        String program = terminal.path("program").asText("qonnect");
        if (program.length() > MAX_PROGRAM_CHARS) {
            throw invalid("The name of the program may have at most " + MAX_PROGRAM_CHARS + " characters.");
        }
        return new Terminal(
                program,
                Math.max(0, Math.min(MAX_COLUMNS, terminal.path("columns").asInt())),
                terminal.path("outColours").asBoolean(),
                terminal.path("errColours").asBoolean(),
                terminal.path("errInteractive").asBoolean());
    }

    private static ApiError invalid(String detail) {
        return new ApiError(400, detail);
    }
}
