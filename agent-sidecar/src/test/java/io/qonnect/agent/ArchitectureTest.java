package io.qonnect.agent;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses AGENT = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.agent");

    @Test
    void usesKafkaOnlyInItsPackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..agent.kafka..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka..")
                .check(AGENT);
    }

    @Test
    void usesTheKubernetesClientOnlyInItsPackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..agent.kubernetes..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.kubernetes..", "okhttp3..")
                .check(AGENT);
    }

    @Test
    void keepsClocksAndThreadsOutOfTheDecisions() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..agent.reconcile..",
                        "..agent.observe..",
                        "..agent.health..",
                        "..agent.inventory..",
                        "..agent.drift..",
                        "..agent.fence..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.Thread")
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent..")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Instant.class, "now")
                .check(AGENT);
    }

    @Test
    void dependsOnlyOnTheSharedContract() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.qonnect.qos..", "io.qonnect.streams..", "io.qonnect.routes..")
                .check(AGENT);
    }
}
