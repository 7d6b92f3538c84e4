package io.qonnect.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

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
    void viewsHaveNoSideEffects() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.qonnect.client.view..", "io.qonnect.client.text..", "io.qonnect.client.doctor..")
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
