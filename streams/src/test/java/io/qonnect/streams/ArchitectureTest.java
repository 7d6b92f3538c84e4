package io.qonnect.streams;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.qonnect.kb.fixture.ModuleRules;

@AnalyzeClasses(packages = "io.qonnect.streams", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String[] CORES = {
        "io.qonnect.streams.core",
        "io.qonnect.streams.score",
        "io.qonnect.streams.assess",
        "io.qonnect.streams.intake",
        "io.qonnect.streams.history"
    };

    @ArchTest
    static final ArchRule kafka = ModuleRules.isOnlyUsedIn("org.apache.kafka..", "io.qonnect.streams..kafka..");

    @ArchTest
    static final ArchRule knowsNoOtherProcess = ModuleRules.knowsNoOtherProcess("io.qonnect.streams..");

    @ArchTest
    static final ArchRule coresArePure = ModuleRules.dependOnValuesOnly(CORES);

    @ArchTest
    static final ArchRule coresReadNoClock = ModuleRules.readNoClock(CORES);
}
