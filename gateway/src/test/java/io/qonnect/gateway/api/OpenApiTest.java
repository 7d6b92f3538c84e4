package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.RequestGenerator;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OpenApiTest {
    private static final AppKey BOOKINFO = AppKey.parse("bookinfo");

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    @Test
    void answersEveryOperationAsDescribed() {
        gateway.advise();
        Keyring keys = Keyring.generate();
        gateway.add(
                Topics.KEYS, SealingStatus.KEY, TestRecords.sealingStatus(keys.newest(), keys.keyIds(), true, false));
        for (RequestGenerator.Request request : new RequestGenerator(1, BOOKINFO, "ratings", "fog-energy").valid()) {
            // expect errors from some operations: the recorded topics have no earlier version to compare with, and no
            // failure or roll-out to act on
            int status = Map.of(
                            "getDiff",
                            404,
                            "resumeApplication",
                            409,
                            "resumeFederation",
                            409,
                            "skipSite",
                            409,
                            "promoteRollout",
                            409)
                    .getOrDefault(request.operation(), request.method().equals("GET") ? 200 : 0);
            ApiClient.Reply reply = request.sendBy(gateway.as("admin"));
            if (status > 0) {
                reply.is(status);
            } else if (!request.operation().equals("rollBack")) {
                assertThat(reply.status()).as("%s: %s", request, reply.text()).isIn(200, 202);
            }
        }
    }

    /** {@code -Dqonnect.requests=COUNT} sets the number of generated requests. */
    @Test
    void failsOnNoGeneratedRequest() {
        RequestGenerator requests =
                new RequestGenerator(Long.getLong("qonnect.seed", 1), BOOKINFO, "ratings", "fog-energy");
        String bookinfo =
                gateway.as("admin").get("/applications/bookinfo/bookinfo/spec").text();
        for (int i = Integer.getInteger("qonnect.requests", 500); i > 0; i--) {
            RequestGenerator.Request request = requests.random();
            ApiClient.Reply reply = request.sendBy(gateway.as("admin"));
            assertThat(reply.status()).as("%s: %s", request, reply.text()).isLessThan(500);
            if (reply.status() == 202) {
                gateway.accept(bookinfo);
            }
        }
    }
}
