package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ToolMarks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the marks of Argo CD and Flux. HookFilterTest has those of Helm. */
class ToolMarksTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "annotations: {argocd.argoproj.io/hook: PostDelete}",
                "annotations: {argocd.argoproj.io/hook: PreDelete}",
                "annotations: {argocd.argoproj.io/hook: 'SyncFail, PostDelete'}",
                "annotations: {argocd.argoproj.io/hook: Skip}",
                "annotations: {argocd.argoproj.io/hook: Skip, helm.sh/hook: post-install}",
                "annotations: {kustomize.toolkit.fluxcd.io/ssa: Ignore}",
                "labels: {kustomize.toolkit.fluxcd.io/reconcile: disabled}"
            })
    void leavesOutWhatTheToolWouldNotInstall(String mark) {
        ApplicationSpec spec = withWeb(withMetadata(job("wipe"), mark));

        assertThat(ObjectIds.listedBy(spec.components().get(0))).containsExactly("Deployment/web");
        assertThat(String.valueOf(spec.converted())).contains("left out", "Job wipe");
    }

    @Test
    void skippedStatefulSetIsLeftAloneWithItsClaims() {
        ApplicationSpec spec = withWeb(
                withMetadata(statefulSet("db"), "annotations: {kustomize.toolkit.fluxcd.io/reconcile: disabled}"));

        assertThat(spec.skippedObjects()).containsExactly("StatefulSet/db", "PersistentVolumeClaim/data-db-*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PreSync", "Sync", "PostSync,SyncFail"})
    void appliesHooksOfASyncAndSaysSo(String hook) {
        ApplicationSpec spec =
                withWeb(withMetadata(job("migrate"), "annotations: {argocd.argoproj.io/hook: '" + hook + "'}"));

        assertThat(ObjectIds.listedBy(spec.components().get(0))).contains("Job/migrate");
        assertThat(spec.converted())
                .as("a note would change the hash of released versions")
                .isNull();
        assertThat(UnfollowedMark.in(spec))
                .singleElement()
                .returns(true, UnfollowedMark::asksForOrder)
                .returns(List.of("Job migrate"), UnfollowedMark::objects);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "annotations: {argocd.argoproj.io/sync-options: 'Validate=false, Prune=false'} | true",
                "annotations: {argocd.argoproj.io/sync-options: Delete=false} | true",
                "annotations: {argocd.argoproj.io/sync-options: Delete=confirm} | true",
                "annotations: {kustomize.toolkit.fluxcd.io/prune: Disabled} | true",
                "labels: {kustomize.toolkit.fluxcd.io/prune: disabled} | true",
                "annotations: {helm.sh/resource-policy: ' Keep'} | true",
                "annotations: {argocd.argoproj.io/sync-options: PruneLast=true} | false",
                "annotations: {kustomize.toolkit.fluxcd.io/prune: enabled} | false",
                "labels: {helm.sh/resource-policy: keep} | false"
            })
    void keepsWhatTheToolWouldNotDelete(String mark, boolean kept) {
        ApplicationSpec spec = spec("", component("store", "", withMetadata(claim("data"), mark)));

        assertThat(ToolMarks.keeps(spec.components().get(0).manifests().get(0))).isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "argocd.argoproj.io/sync-wave: '2'",
                "argocd.argoproj.io/sync-options: Replace=true",
                "argocd.argoproj.io/hook: PostDelte",
                "kustomize.toolkit.fluxcd.io/ssa: IfNotPresent",
                "helm.toolkit.fluxcd.io/driftDetection: disabled"
            })
    void namesMarksThatItDoesNotFollow(String mark) {
        assertThat(UnfollowedMark.in(withWeb(withMetadata(job("seed"), "annotations: {" + mark + "}"))))
                .singleElement()
                .returns(false, UnfollowedMark::asksForOrder)
                .returns(List.of("Job seed"), UnfollowedMark::objects)
                .matches(found -> found.written().startsWith(mark.substring(0, mark.indexOf(':'))));
    }

    @Test
    void saysNothingOfTheToolsBookkeeping() {
        String marks =
                "labels: {helm.sh/chart: web-1, kustomize.toolkit.fluxcd.io/name: shop}, annotations: {argocd.argoproj.io/tracking-id: 'shop:a'}";

        assertThat(UnfollowedMark.in(withWeb(withMetadata(job("seed"), marks)))).isEmpty();
    }

    private static ApplicationSpec withWeb(String manifest) {
        return spec("", component("web", "", deployment("web"), manifest));
    }
}
