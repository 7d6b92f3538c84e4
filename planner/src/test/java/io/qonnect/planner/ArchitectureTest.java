package io.qonnect.planner;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.qonnect.kb.fixture.ModuleRules;

@AnalyzeClasses(packages = "io.qonnect.planner", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule isPure = ModuleRules.dependOnValuesOnly("io.qonnect.planner..");

    @ArchTest
    static final ArchRule readsNoClock = ModuleRules.readNoClock("io.qonnect.planner..");
}
