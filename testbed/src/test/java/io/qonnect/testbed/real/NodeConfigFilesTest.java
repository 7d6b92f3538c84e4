package io.qonnect.testbed.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeConfigFilesTest {
    @Test
    void sendsPullsOfEveryRegistryToTheNodeItself(@TempDir Path folder) throws IOException {
        NodeConfigFiles files = new NodeConfigFiles(
                folder, "10.131.16.11", Subnet.parse("10.131.17.0/24"), "10.131.16.1", "group", folder.resolve("ca"));

        files.write();

        assertThat(Files.readString(files.containerd()))
                .contains("config_path = \"" + folder.resolve("registries") + "\"");
        assertThat(Files.readAllLines(folder.resolve("registries/_default/hosts.toml")))
                .containsExactly("server = \"http://127.0.0.1:1\"", "[host]");
        assertThat(folder.resolve("resolv.conf")).hasContent("nameserver 10.131.16.1");
    }
}
