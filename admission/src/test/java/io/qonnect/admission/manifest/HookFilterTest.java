package io.qonnect.admission.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.application.Texts;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.problem.ReadResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests Helm hooks. {@code helm template} prints them among all other objects, and only an annotation tells when Helm
 * would run them.
 */
class HookFilterTest {
    private static final String CONFIG = "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pre-delete",
                "post-delete",
                "pre-rollback",
                "post-rollback",
                "test",
                "test-success",
                "test-failure",
                "post-delete, pre-rollback"
            })
    void omitsHooksThatInstallDoesNotRun(String events) {
        Application application = read(CONFIG, hook("Job", "batch/v1", events)).orElseThrow();

        assertThat(objects(application)).containsExactly("web");
        assertThat(notes(application))
                .containsExactly(
                        "left out, as Helm runs it only when a release is deleted, rolled back or tested: Job wipe ("
                                + events + ")");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pre-install",
                "post-install",
                "pre-upgrade",
                "post-upgrade",
                "pre-delete,post-install",
                "Pre-Install "
            })
    void appliesInstallAndUpgradeHooks(String events) {
        Application application = read(CONFIG, hook("Job", "batch/v1", events)).orElseThrow();

        assertThat(objects(application)).containsExactly("web", "wipe");
        assertThat(notes(application))
                .containsExactly("applied together with all other objects, though Helm keeps an order: Job wipe ("
                        + events.trim() + ")");
    }

    /** A hook that is left out of the application must not be validated, so its forbidden kind causes no error. */
    @Test
    void omittedHookMayHaveForbiddenKind() {
        Application application = read(CONFIG, hook("Pod", "v1", "test")).orElseThrow();

        assertThat(objects(application)).containsExactly("web");
    }

    @Test
    void refusesComponentWithOnlyOmittedHooks() {
        assertThat(read(hook("Job", "batch/v1", "pre-delete")).sentences())
                .singleElement()
                .asString()
                .contains("has only hooks or skipped objects");
    }

    @Test
    void anApplicationWithoutHooksIsNotSaidToBeConverted() {
        assertThat(read(CONFIG).orElseThrow().spec().converted()).isNull();
    }

    private static ReadResult<Application> read(String... objects) {
        return ApplicationReader.read(Texts.bytes("apiVersion: qonnect.io/v1alpha1\nkind: Application\n"
                + "metadata: {name: shop}\nspec:\n  components:\n  - name: web\n    manifests:\n    - "
                + String.join("\n    - ", objects) + "\n"));
    }

    private static String hook(String kind, String apiVersion, String events) {
        return "{apiVersion: " + apiVersion + ", kind: " + kind
                + ", metadata: {name: wipe, annotations: {helm.sh/hook: \"" + events
                + "\"}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}}}";
    }

    private static List<String> objects(Application application) {
        return application.spec().components().get(0).manifests().stream()
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    private static List<String> notes(Application application) {
        FormatConversion converted = application.spec().converted();
        return converted == null ? List.of() : converted.notes();
    }
}
