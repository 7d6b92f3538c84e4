package io.qonnect.client.store.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SpecDiffGeneratorTest {
    private static String diff(@Nullable Application before, @Nullable Application after) {
        return SpecDiffGenerator.of(
                Shop.KEY,
                SpecDiffGenerator.Side.of(1, before == null ? null : before.spec()),
                SpecDiffGenerator.Side.of(2, after == null ? null : after.spec()));
    }

    private static List<String> changed(String diff) {
        return diff.lines()
                .skip(2)
                .filter(line -> line.matches("[-+].*"))
                .map(line -> line.replaceFirst(" +", ""))
                .toList();
    }

    @Test
    void showsChangedLinesOnly() {
        String diff = diff(Shop.of("a", "hunter2"), Shop.of("b", "hunter2"));
        assertThat(diff).startsWith("--- shop/shop generation 1\n+++ shop/shop generation 2\n@@ ");
        assertThat(changed(diff)).containsExactly("-setting: a", "+setting: b");
    }

    @Test
    void ignoresTheOrderOfFields() {
        assertThat(diff(
                        Shop.with("{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {a: x, b: z}}"),
                        Shop.with("{data: {b: z, a: x}, kind: ConfigMap, apiVersion: v1, metadata: {name: web}}")))
                .isEmpty();
    }

    @Test
    void showsThatASecretChangedButNotHow() {
        assertThat(changed(diff(Shop.of("a", "hunter2"), Shop.of("a", "swordfish"))))
                .containsExactly("-password: '*** (before)'", "+password: '*** (after)'");
    }

    @Test
    void hidesSecretsThatComeAndGo() {
        Application shop = Shop.of("a", "hunter2");
        for (String text : List.of(
                diff(null, shop),
                diff(shop, null),
                DisplayFormatter.yaml(SecretValueMasker.of(Shop.KEY, shop.spec())))) {
            assertThat(text).contains("password: '***'", "token: '***'").doesNotContain("hunter2", "dG9rZW4");
        }
        assertThat(Json.text(shop.spec())).as("the spec itself is not masked").contains("hunter2");
    }

    @Test
    void hidesASecretInsideACustomResource() {
        Application shop = Shop.with(
                "{apiVersion: example.com/v1, kind: Bundle, metadata: {name: b}, spec: {objects: [{kind: Secret, stringData: {key: hunter2}}]}}");
        assertThat(diff(null, shop)).contains("key: '***'").doesNotContain("hunter2");
    }

    @Test
    void replacesOneBlockWhenVeryManyLinesChange() {
        assertThat(changed(diff(Shop.of(lines("a"), "x"), Shop.of(lines("b"), "x"))))
                .hasSize(2 * (2 * 20_000 - 1))
                .startsWith("-a0", "-same")
                .endsWith("+same", "+b19999");
    }

    private static String lines(String prefix) {
        return IntStream.range(0, 20_000)
                .mapToObj(i -> prefix + i + "\\nsame\\n")
                .collect(Collectors.joining());
    }
}
