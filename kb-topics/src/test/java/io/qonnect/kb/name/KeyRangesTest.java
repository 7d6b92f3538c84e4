package io.qonnect.kb.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyRangesTest {
    private static final List<String> NAMES = List.of("0", "0-0", "shop", "shop-2", "shops", "z".repeat(63));

    private final NavigableMap<AppKey, Boolean> applications = new TreeMap<>();
    private final NavigableMap<ComponentKey, Boolean> components = new TreeMap<>();

    KeyRangesTest() {
        NAMES.forEach(namespace -> NAMES.forEach(name -> applications.put(new AppKey(namespace, name), true)));
        applications.keySet().forEach(key -> NAMES.forEach(name -> components.put(key.component(name), true)));
    }

    @Test
    void selectsExactlyOneNamespace() {
        for (String namespace : NAMES) {
            assertThat(KeyRanges.applicationsIn(namespace, applications).keySet())
                    .hasSameSizeAs(NAMES)
                    .allMatch(key -> key.namespace().equals(namespace));
            assertThat(KeyRanges.componentsIn(namespace, components).keySet())
                    .hasSize(NAMES.size() * NAMES.size())
                    .allMatch(key -> key.application().namespace().equals(namespace));
        }
    }

    @Test
    void selectsExactlyOneApplication() {
        for (AppKey application : applications.keySet()) {
            assertThat(KeyRanges.componentsOf(application, components).keySet())
                    .hasSameSizeAs(NAMES)
                    .allMatch(key -> key.application().equals(application));
        }
    }

    @Test
    void findsNothingForAnObjectWithoutNamespace() {
        assertThat(KeyRanges.applicationsIn("", applications)).isEmpty();
        assertThat(KeyRanges.componentsIn("", components)).isEmpty();
    }
}
