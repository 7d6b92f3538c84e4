package io.qonnect.planner.copies;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ReplanTriggers;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Holds the layers of the planner: rules use facts and the draft, facts read the draft, and the draft knows neither.
 */
class LayerTest {
    private static final String ROOT = "io.qonnect.planner.copies";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    @Test
    void eachLayerUsesOnlyThoseBelow() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("rules")
                .definedBy(ROOT + ".rules..")
                .layer("facts")
                .definedBy(ROOT + ".facts..")
                .layer("draft")
                .definedBy(ROOT + ".draft..")
                .layer("input")
                .definedBy(ROOT + ".input..")
                .whereLayer("facts")
                .mayOnlyAccessLayers("draft", "input")
                .whereLayer("draft")
                .mayOnlyAccessLayers("input")
                .whereLayer("input")
                .mayNotAccessAnyLayer()
                .check(CLASSES);
    }

    @Test
    void everyRuleIsInTheListAndNothingElseUsesARule() {
        List<JavaClass> rules = CLASSES.stream()
                .filter(type -> type.getSimpleName().endsWith("Rule") && !type.isInterface())
                .toList();

        assertThat(rules)
                .isNotEmpty()
                .allSatisfy(rule -> assertThat(rule.getDirectDependenciesToSelf().stream()
                                .map(Dependency::getOriginClass)
                                .map(JavaClass::getName)
                                .filter(user -> !user.startsWith(rule.getName() + "$")))
                        .as("the users of %s", rule.getSimpleName())
                        .containsOnly(PlanningRules.class.getName()));
    }

    @Test
    void packagesOfRulesShareNoHelper() {
        slices().matching(ROOT + ".rules.(*)..").should().notDependOnEachOther().check(CLASSES);
    }

    @Test
    void theDraftHasNoFieldThatOthersCouldChange() {
        assertThat(CLASSES.stream().filter(LayerTest::isOfDraft).flatMap(type -> type.getFields().stream()))
                .filteredOn(field -> !field.getModifiers().contains(JavaModifier.PRIVATE))
                .isNotEmpty()
                .allMatch(field -> field.getModifiers().contains(JavaModifier.FINAL))
                .noneMatch(field -> field.getRawType().isAssignableTo(Collection.class)
                        || field.getRawType().isAssignableTo(Map.class));
    }

    @Test
    void noFactAndNoConditionChangesTheDraft() {
        assertThat(CLASSES.stream().flatMap(type -> type.getMethods().stream()))
                .filteredOn(method -> method.getOwner().getPackageName().endsWith(".facts")
                        || method.getRawReturnType().isEquivalentTo(boolean.class))
                .isNotEmpty()
                .noneMatch(method -> changesDraft(method, new HashSet<>()));
    }

    /**
     * Whether a method reaches one of the draft that returns nothing. Asking for another planning step changes no
     * decision.
     */
    private static boolean changesDraft(JavaMethod method, Set<JavaMethod> visited) {
        visited.add(method);
        return Stream.concat(method.getMethodCallsFromSelf().stream(), method.getMethodReferencesFromSelf().stream())
                .map(JavaAccess::getTarget)
                .flatMap(target -> target.resolveMember().stream())
                .map(JavaMethod.class::cast)
                .filter(called -> called.getOwner().getPackageName().startsWith(ROOT)
                        && !called.getOwner().isEquivalentTo(ReplanTriggers.class)
                        && !visited.contains(called))
                .anyMatch(called -> (isOfDraft(called.getOwner())
                                && called.getRawReturnType().isEquivalentTo(void.class))
                        || changesDraft(called, visited));
    }

    private static boolean isOfDraft(JavaClass type) {
        return type.getPackageName().equals(ROOT + ".draft");
    }

    @Test
    void onlyAFewClassesSeeTheCopiesOfAllSlots() {
        assertThat(CLASSES.get(DecisionDraft.class)
                        .getMethod("copiesInAllSlots", String.class)
                        .getCallsOfSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .as("a rule about moves sees one slot, through copiesOf")
                .isSubsetOf(
                        // which slots exist, which version each runs, and which one a caller uses
                        "DecisionDraft",
                        "SlotRule",
                        "SiteRule",
                        "Baselines",
                        "Wave",
                        "ProviderSlots",
                        "ProviderBindingRule",
                        // questions about a component as a whole
                        "ApplicationFaultDetector",
                        "CallReadiness",
                        "ComponentData",
                        "CopyProxies",
                        "CronJobCopies",
                        "ObjectHandovers",
                        "StrayCopyRule");
    }
}
