package io.qonnect.testbed.sim;

import com.fasterxml.jackson.core.type.TypeReference;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.sim.api.ApiFault;
import io.qonnect.testbed.sim.http.Handler;
import io.qonnect.testbed.sim.http.Reply;
import io.qonnect.testbed.sim.http.Request;
import io.qonnect.testbed.sim.http.ResponseWriter;
import java.io.IOException;
import java.util.List;

/** Control endpoint of a process with simulated clusters: {@code POST /<cluster>/<command>}. */
final class SimControlEndpoint implements Handler {
    private static final TypeReference<List<ApiFault>> FAULTS = new TypeReference<>() {};

    private final SimClusterHost host;
    private final String token;

    SimControlEndpoint(SimClusterHost host, String token) {
        this.host = host;
        this.token = token;
    }

    @Override
    public void handle(Request request, ResponseWriter responseWriter) throws IOException {
        if (!request.header("authorization").equals("Bearer " + token)) {
            responseWriter.reply(Reply.text(401, "who is this?"));
            return;
        }
        String[] path = request.path().split("/", -1);
        if (path.length == 2 && path[1].equals("ready")) {
            responseWriter.reply(Reply.text(200, "ready"));
            return;
        }
        try {
            execute(host.cluster(path[1]), path[2], request.body());
            responseWriter.reply(Reply.text(200, "done"));
        } catch (TestbedException | IllegalArgumentException refused) {
            responseWriter.reply(Reply.text(400, String.valueOf(refused.getMessage())));
        }
    }

    private static void execute(SimApiServer cluster, String what, byte[] body) throws IOException {
        switch (what) {
            case "kill" -> cluster.kill();
            case "start" -> cluster.start();
            case "pause" -> cluster.pause(true);
            case "resume" -> cluster.pause(false);
            case "drop" -> cluster.dropConnections();
            case "compact" -> cluster.compact();
            case "faults" -> cluster.setFaults(Json.mapper().readValue(body, FAULTS));
            default -> throw new IllegalArgumentException("nobody knows how to " + what);
        }
    }
}
