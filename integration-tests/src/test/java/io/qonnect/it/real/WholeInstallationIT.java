package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.qonnect.testbed.federation.DataMoveInstaller;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.real.VirtualNodeNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Installs QONNECT with everything on, and runs two tenants under traffic while prices change and things break.
 * {@code -Dqonnect.artifacts} names the folder of a release, and {@code -Dqonnect.minutes} the least duration of the traffic.
 */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class WholeInstallationIT {
    @Test
    void losesNoWriteAndExplainsEveryFailedRequest() throws Exception {
        Optional<String> missing = DataMoveInstaller.missing();
        assumeTrue(missing.isEmpty() || System.getenv("CI") != null, () -> missing.orElse(""));
        Path folder = Files.createTempDirectory("qonnect-real");
        try (VirtualNodeNetwork network = VirtualNodeNetwork.create(folder)) {
            InstalledArtifacts artifacts = InstalledArtifacts.find(Folders.create(folder.resolve("artifacts")));
            try (InstallationSite site = new InstallationSite(network, folder, artifacts);
                    RecommendedInstallation installation =
                            new RecommendedInstallation(site, artifacts, Folders.create(folder.resolve("home")))) {
                exercise(installation);
            }
        } finally {
            if (System.getenv("QONNECT_KEEP_LOGS") == null) {
                Folders.delete(folder);
            }
        }
    }

    private static void exercise(RecommendedInstallation installation) throws IOException {
        InstallationExercise.publishFirstPrices(installation);
        ShopTenant shop = new ShopTenant(installation);
        assertThat(installation.operator.run("qonnect describe cluster " + InstallationSite.FOG))
                .contains("estimate");
        try (LedgerTenant ledger = new LedgerTenant(installation);
                InstallationExercise exercise = new InstallationExercise(installation, shop, ledger)) {
            installation.operator.run("qonnect get tenants\nqonnect doctor");
            exercise.run(Duration.ofMinutes(Integer.getInteger("qonnect.minutes", 0)));
            exercise.report();
            ledger.assertIntact();
            UserShell.print("0 of " + ledger.client.count() + " acknowledged writes were lost");
            exercise.assertCauses();
        }
    }
}
