package io.qonnect.gateway;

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
            .importPackages("io.qonnect.gateway");

    @Test
    void operationsAndModelsKnowNoServerAndNoClock() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.qonnect.gateway.api..", "io.qonnect.gateway.model..", "io.qonnect.gateway.access..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.vertx..", "java.net..", "io.qonnect.client.kafka..")
                .orShould()
                .callMethod(Instant.class, "now")
                .check(CLASSES);
    }

    @Test
    void usesKafkaOnlyInItsPackage() {
        ModuleRules.isOnlyUsedIn("org.apache.kafka..", "io.qonnect.gateway.kafka..")
                .check(CLASSES);
    }

    @Test
    void usesTheKubernetesClientOnlyInItsPackage() {
        ModuleRules.isOnlyUsedIn("io.kubernetes..", "io.qonnect.gateway.hub.kubernetes..")
                .check(CLASSES);
    }
}
