package io.qonnect.kb.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Checks which libraries this module may use, and in which packages. */
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.kb");

    @Test
    void usesNothingButTheJdkJacksonAndTheRest() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "io.qonnect.kb..",
                        "org.jspecify.annotations..",
                        "com.fasterxml.jackson..",
                        "org.apache.kafka.common.header..",
                        "org.immutables.value..",
                        "inet.ipaddr..",
                        "javax.crypto..",
                        "org.jose4j..")
                .check(CLASSES);
    }

    @Test
    void onlyHeadersUseKafka() {
        noClasses()
                .that()
                .doNotHaveSimpleName("RecordHeaders")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka..")
                .check(CLASSES);
    }

    @Test
    void knowsNoClockThreadOrLog() {
        noClasses()
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("org.slf4j..")
                .check(CLASSES);
    }
}
