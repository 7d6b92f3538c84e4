package io.qonnect.demand;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.kb.fixture.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.demand");

    @Test
    void knowsOnlyTheContractAndJson() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..", "io.qonnect.demand..", "io.qonnect.kb..", "org.jspecify..", "com.fasterxml.jackson..")
                .check(CLASSES);
    }

    @Test
    void readsNoClock() {
        ModuleRules.readNoClock("io.qonnect.demand..").check(CLASSES);
    }
}
