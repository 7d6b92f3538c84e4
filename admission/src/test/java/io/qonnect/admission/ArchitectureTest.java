package io.qonnect.admission;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.kb.fixture.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.admission");

    @Test
    void knowsOnlyTheContractDemandAndParsers() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "io.qonnect.admission..",
                        "io.qonnect.kb..",
                        "io.qonnect.demand..",
                        "org.snakeyaml.engine..",
                        "org.jspecify..",
                        "com.fasterxml.jackson..")
                .check(CLASSES);
    }

    @Test
    void readsNoClock() {
        ModuleRules.readNoClock("io.qonnect.admission..").check(CLASSES);
    }

    @Test
    void onlyTheParserUsesYaml() {
        ModuleRules.isOnlyUsedIn("org.snakeyaml..", "io.qonnect.admission.document")
                .check(CLASSES);
    }
}
