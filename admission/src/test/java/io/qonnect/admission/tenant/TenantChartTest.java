package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.ManifestFileInliner;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Checks that a tenant with the built-in lists may publish what ordinary charts render. */
class TenantChartTest {
    private static final String FOLDER_PROPERTY = "qonnect.renderedCharts";

    @Test
    void acceptsWhatChartsOfDatabasesWebsitesAndBrokersNeed() throws IOException {
        Application chart =
                read(Path.of("src/test/resources/tenant/ordinary-chart.yaml")).orElseThrow();

        assertThat(chart.spec().components().get(0).manifests()).hasSize(11);
        assertThat(refusals(chart)).isEmpty();
    }

    /** Prints the verdict on each file of {@code helm template} output in a folder. Charts of others are not kept here. */
    @Test
    @EnabledIfSystemProperty(named = FOLDER_PROPERTY, matches = ".+")
    void acceptsRenderedCharts() throws IOException {
        List<String> accepted = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of(System.getProperty(FOLDER_PROPERTY)))) {
            for (Path file : files.sorted().toList()) {
                ReadResult<Application> chart = read(file);
                boolean isValid = chart.problems().isEmpty();
                List<String> refusals = isValid ? refusals(chart.orElseThrow()) : chart.sentences();
                String verdict = refusals.isEmpty() ? "accepted" : isValid ? "refused in a tenant" : "refused anywhere";
                System.out.println(verdict + ": " + file.getFileName() + " " + refusals);
                if (refusals.isEmpty()) {
                    accepted.add(file.getFileName().toString().split("\\.", 2)[0]);
                }
            }
        }
        assertThat(accepted).contains("postgresql", "wordpress", "rabbitmq");
    }

    private static List<String> refusals(Application application) {
        return TenantCheck.violations(ShopTenant.DEFAULT_LIMITS, application.spec()).stream()
                .map(violation ->
                        violation.problem().path() + " " + violation.problem().found())
                .toList();
    }

    private static ReadResult<Application> read(Path file) throws IOException {
        byte[] manifests = Files.readAllBytes(file);
        byte[] application = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop},
                 spec: {components: [{name: chart, manifestFiles: [chart.yaml]}]}}""".getBytes(StandardCharsets.UTF_8);
        return ApplicationReader.read(
                ManifestFileInliner.inline(StrictDocumentParser.inspect(application), name -> Optional.of(manifests)));
    }
}
