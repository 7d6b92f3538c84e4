package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ExampleApplicationTest {
    private static final Path HOME = Path.of("/opt/qonnect");

    @Test
    void pathIsRelativeOnlyInTheProjectFolder() {
        assertThat(ExampleApplication.bookinfo(HOME, HOME)).isEqualTo("examples/bookinfo");
        assertThat(ExampleApplication.bookinfo(HOME, Path.of("/home/me"))).isEqualTo("/opt/qonnect/examples/bookinfo");
    }
}
