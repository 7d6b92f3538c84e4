package io.qonnect.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.kb.fixture.ModuleRules;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.client");

    @Test
    void layersUseOnlyThoseBelowThem() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture()
                .layer("adapters")
                .definedBy(
                        "..client.kafka..",
                        "..client.etcd..",
                        "..client.context..",
                        "..client.install..",
                        "..client.kubectl..")
                .layer("analysis")
                .definedBy("..client.analysis..")
                .layer("admin")
                .definedBy("..client.backup..", "..client.keys..", "..client.rights..")
                .layer("changes")
                .definedBy("..client.changes..")
                .layer("status")
                .definedBy("..client.status..")
                .layer("store")
                .definedBy("..client.store..")
                .layer("basics")
                .definedBy(
                        "io.qonnect.client",
                        "..client.reason..",
                        "..client.text..",
                        "..client.select..",
                        "..client.process..")
                .whereLayer("adapters")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("admin")
                .mayOnlyAccessLayers("changes", "status", "store", "basics")
                .whereLayer("changes")
                .mayOnlyAccessLayers("status", "store", "basics")
                .whereLayer("status")
                .mayOnlyAccessLayers("store", "basics")
                .whereLayer("store")
                .mayOnlyAccessLayers("basics")
                .whereLayer("basics")
                .mayNotAccessAnyLayer()
                .check(CLASSES);
    }

    @Test
    void viewsHaveNoSideEffects() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.qonnect.client.store",
                        "io.qonnect.client.status..",
                        "io.qonnect.client.changes.warning..",
                        "io.qonnect.client.text..",
                        "io.qonnect.client.analysis.doctor..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.kafka..", "java.io..", "java.nio.file..", "java.net..", "org.slf4j..")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Instant.class, "now")
                .check(CLASSES);
    }

    @Test
    void usesKafkaOnlyInItsPackage() {
        ModuleRules.isOnlyUsedIn("org.apache.kafka..", "io.qonnect.client.kafka..")
                .check(CLASSES);
    }
}
