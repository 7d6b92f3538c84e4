package io.qonnect.qos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.Executor;

@AnalyzeClasses(packages = "io.qonnect.qos", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule knowsOnlyTheContractAndTheJdk = classes()
            .that()
            .resideInAPackage("io.qonnect.qos..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.qonnect.qos..",
                    "io.qonnect.kb..",
                    "io.qonnect.demand..",
                    "java.lang..",
                    "java.util..",
                    "java.time..",
                    "java.math..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule hasNoThreadsAndNoRandomness = noClasses()
            .that()
            .resideInAPackage("io.qonnect.qos..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Random.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Executor.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Thread.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Clock.class);

    @ArchTest
    static final ArchRule readsNoClock = noClasses()
            .that()
            .resideInAPackage("io.qonnect.qos..")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(Instant.class, "now");
}
