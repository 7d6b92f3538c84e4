package io.qonnect.gateway;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeAccess;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.operation.ApplicationOperation;
import io.qonnect.client.changes.operation.Operation;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.gateway.access.Rights;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.fixture.ModuleRules;
import io.qonnect.kb.order.OperatorOrder;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.gateway");

    /** The command line, the API and the hub. */
    private static final JavaClasses DOORS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.gateway", "io.qonnect.cli");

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

    @Test
    void noDoorBuildsAChangeOrWritesPastTheCheckOfItsRight() {
        assertThat(doorsThatUse(OperatorOrder.class, "<init>|builder|of.*")).isEmpty();
        assertThat(doorsThatUse(ApplicationChange.class, "<init>|(re)?publishing|deleting|releasing"))
                .isEmpty();
        assertThat(doorsThatUse(ClusterRegistration.class, "as[A-Z].*")).isEmpty();
        assertThat(doorsThatUse(UserChangeWriter.class, "spec|tenant|cluster|registration|order|reading"))
                .isEmpty();
        assertThat(doorsThatUse(Operation.class, "write")).isEmpty();
        assertThat(doorsThatUse(ChangeContext.class, "write")).isEmpty();
        assertThat(doorsThatUse(ChangeAccess.class, "write")).isEmpty();
    }

    @Test
    void onlyAnInvitationIsSentWithoutAnOperation() {
        assertThat(doorsThatUse(ApplicationChangeService.class, "send")).isEmpty();
        assertThat(doorsThatUse(RecordSender.class, "send")).containsOnly("ClusterInviter");
    }

    @Test
    void onlyTheHubSendsWithoutAPrediction() {
        assertThat(doorsThatUse(ApplicationOperation.class, "submit"))
                .containsOnly("OwnershipEnder", "ResourcePublisher");
    }

    @Test
    void noDoorDecidesWhichRightAChangeNeeds() {
        assertThat(doorsThatUse(ChangeAccess.class, "require")).isEmpty();
        assertThat(doorsThatUse(Right.class, "<init>|view|change|[A-Z_]+")).containsOnly("Rights");
        // these merge rights, or choose which findings to show
        assertThat(doorsThatUse(Rights.class, "mayChange|change|operate"))
                .containsOnly("Rights", "CommandUser", "FindingGrouper", "ModelFederationAccess");
    }

    /** Returns the classes that call or read members of a type, or of its subtypes, whose names match a pattern. */
    private static Stream<String> doorsThatUse(Class<?> type, String members) {
        return DOORS.stream()
                .flatMap(door -> door.getAccessesFromSelf().stream())
                .filter(access -> access.getName().matches(members)
                        && access.getTargetOwner().isAssignableTo(type))
                .map(access -> access.getOriginOwner().getSimpleName());
    }
}
