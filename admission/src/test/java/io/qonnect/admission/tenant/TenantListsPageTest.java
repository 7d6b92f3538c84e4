package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.allow.AnnotationScanner;
import io.qonnect.admission.allow.BuiltInLists;
import io.qonnect.admission.allow.FieldClass;
import io.qonnect.admission.allow.Need;
import io.qonnect.admission.allow.PodScanner;
import io.qonnect.admission.allow.ServiceScanner;
import io.qonnect.admission.allow.SpecFieldTable;
import io.qonnect.admission.camel.CamelScanner;
import io.qonnect.kb.tenant.Allowance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the tables of {@code docs/reference/tenants.md} say what the code allows. A failure prints the right row. */
class TenantListsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/tenants.md");

    @Test
    void showsTheBuiltInEntriesOfEveryList() throws IOException {
        List<String> rows = rows("The lists");

        assertThat(rows).hasSize(Allowance.values().length);
        for (Allowance list : Allowance.values()) {
            String builtIn = list == Allowance.Annotations
                    ? "[see below](#annotations)"
                    : cell(BuiltInLists.entries(list.field()));
            assertThat(rows)
                    .anySatisfy(row -> assertThat(row)
                            .startsWith("| `" + list.field() + "` |")
                            .endsWith("| " + builtIn + " |"));
        }
    }

    @Test
    void showsTheClassOfEveryField() throws IOException {
        Map<FieldClass, String> names =
                Map.of(FieldClass.Harmless, "harmless", FieldClass.ByList, "by list", FieldClass.Refused, "refused");

        assertThat(rows("Fields of pods and Services"))
                .containsExactlyElementsOf(Stream.of(FieldClass.values())
                        .map(type -> "| %s | %s | %s |"
                                .formatted(
                                        names.get(type),
                                        cell(PodScanner.FIELDS, type),
                                        cell(ServiceScanner.FIELDS, type)))
                        .toList());
    }

    @Test
    void showsTheBuiltInAnnotationsByDomain() throws IOException {
        Map<String, List<String>> byDomain = BuiltInLists.entries(Allowance.Annotations.field()).stream()
                .collect(Collectors.groupingBy(
                        name -> name.endsWith("/*") ? "" : name.substring(0, name.indexOf('/') + 1),
                        TreeMap::new,
                        Collectors.toList()));

        assertThat(rows("Annotations"))
                .containsExactlyElementsOf(byDomain.entrySet().stream()
                        .map(domain -> "| %s | %s |"
                                .formatted(
                                        domain.getKey().isEmpty() ? "whole domains" : "`" + domain.getKey() + "`",
                                        cell(domain.getValue().stream()
                                                .map(name -> name.substring(
                                                        domain.getKey().length()))
                                                .toList())))
                        .toList());
    }

    @Test
    void namesTheKindsTraitsAndAnnotationsOfTheOtherLists() throws IOException {
        assertThat(Files.readString(PAGE).replace('\n', ' '))
                .contains(cell(BuiltInLists.entries(Need.KINDS)) + ".")
                .contains(cell(CamelScanner.HARMLESS_TRAITS) + ".")
                .contains(cell(AnnotationScanner.LISTED_EVERYWHERE) + ".");
    }

    /** Returns the rows of the tables in a section, without the head of the first. */
    private static List<String> rows(String heading) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .toList();
    }

    private static String cell(SpecFieldTable table, FieldClass type) {
        return cell(table.classes().entrySet().stream()
                .filter(field -> field.getValue() == type)
                .map(Map.Entry::getKey)
                .toList());
    }

    private static String cell(Collection<String> names) {
        return names.isEmpty() ? "none" : names.stream().sorted().collect(Collectors.joining("`, `", "`", "`"));
    }
}
