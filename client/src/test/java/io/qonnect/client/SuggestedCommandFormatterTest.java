package io.qonnect.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestedCommandFormatterTest {
    @Test
    void suggestsCommandsForTheSelectedFederation() {
        SuggestedCommandFormatter commands = new SuggestedCommandFormatter("./qonnect", " --context two");
        assertThat(commands.of("remove fog-cost")).isEqualTo("./qonnect remove fog-cost --context two");
        assertThat(commands.of("drain fog-cost --wait        # says how far it is"))
                .isEqualTo("./qonnect drain fog-cost --wait --context two        # says how far it is");
    }

    @Test
    void quotesArgumentsForShells() throws Exception {
        for (String argument : List.of("apps/x.yaml", "my apps/x", "it's", "$HOME", "a;b", "")) {
            Process shell = new ProcessBuilder(
                            "sh", "-c", "printf %s " + SuggestedCommandFormatter.shellQuote(argument))
                    .start();
            assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(argument);
        }
        assertThat(SuggestedCommandFormatter.shellQuote("apps/x.yaml")).isEqualTo("apps/x.yaml");
    }

    @Test
    void addsNoOptionsThatWereNotGiven() {
        assertThat(new SuggestedCommandFormatter("qonnect", "").of("get apps")).isEqualTo("qonnect get apps");
    }
}
