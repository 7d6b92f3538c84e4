package io.qonnect.testbed.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BookinfoWorkloadTest {
    private final BookinfoWorkload bookinfos = BookinfoWorkload.of(Path.of("../examples/bookinfo"));

    @Test
    void putsEachCopyIntoItsOwnNamespace() {
        Application application = read(5);
        assertThat(application.key()).isEqualTo(new AppKey(bookinfos.prefix() + "-5", "bookinfo"));
        assertThat(application.spec().components()).hasSize(4);
        assertThat(application.spec().components().get(0).request().cpuMillis()).isEqualTo(1);
    }

    @Test
    void alternatesObjectives() {
        assertThat(IntStream.range(0, 6)
                        .mapToObj(i -> read(i).spec().qos().weights())
                        .distinct())
                .hasSize(3);
    }

    @Test
    void countsObjectsPerApplication() {
        assertThat(bookinfos.objectsPerApplication())
                .isEqualTo(Map.of(
                        WatchedObjectKind.Deployment,
                        4,
                        WatchedObjectKind.Service,
                        4,
                        WatchedObjectKind.ServiceAccount,
                        4));
    }

    private Application read(int i) {
        return ApplicationReader.read(bookinfos.spec(i)).orElseThrow();
    }
}
