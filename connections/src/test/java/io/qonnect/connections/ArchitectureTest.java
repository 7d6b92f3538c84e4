package io.qonnect.connections;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.kb.fixture.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.connections");

    @Test
    void usesKafkaOnlyInItsPackage() {
        ModuleRules.isOnlyUsedIn("org.apache.kafka..", "io.qonnect.connections.kafka..")
                .check(CLASSES);
    }
}
