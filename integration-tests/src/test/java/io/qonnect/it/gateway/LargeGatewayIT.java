package io.qonnect.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.LargeFederation;
import io.qonnect.gateway.fixture.RecordedGateway;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no reply grows with the federation, and prints how long replies take. */
@Tag("slow")
class LargeGatewayIT {
    private static final int ROUNDS = 40;
    private static final int ADVICE_QUESTIONS = 12;

    @Test
    void answersInPagesAt5000Components() {
        try (RecordedGateway gateway = RecordedGateway.large()) {
            gateway.advise(ADVICE_QUESTIONS);
            ApiClient api = gateway.as("viewer");
            String application = "/applications/" + LargeFederation.application(7);

            assertThat(api.get("/overview").json().path("components").asInt()).isEqualTo(5_000);
            assertThat(api.get("/overview").json().path("serving").asInt()).isEqualTo(5_000);
            assertThat(api.get("/clusters").json().path("total").asInt()).isEqualTo(102);
            for (String path : List.of(
                    "/overview",
                    "/advice?limit=3",
                    "/applications",
                    "/components?cluster=fog-energy-3",
                    "/search?q=shop-12",
                    application,
                    application + "/components/reviews/ranking")) {
                List<ApiClient.Reply> replies = Stream.generate(
                                () -> api.get(path).is(200))
                        .limit(ROUNDS)
                        .toList();
                assertThat(replies.get(0).text()).as(path).hasSizeLessThan(100_000);
                System.out.printf(
                        "[gateway] %s: %d bytes, median %d ms%n",
                        path,
                        replies.get(0).text().length(),
                        replies.stream()
                                .map(ApiClient.Reply::took)
                                .sorted()
                                .toList()
                                .get(ROUNDS / 2)
                                .toMillis());
            }
            System.gc();
            System.out.printf(
                    "[gateway] heap in use: %d MB%n",
                    (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20);
        }
    }
}
