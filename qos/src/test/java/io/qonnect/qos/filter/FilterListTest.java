package io.qonnect.qos.filter;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

class FilterListTest {
    /** Every filter implementation must be listed in {@code ClusterFilterChain}, because an unlisted filter would never run. */
    @Test
    void listsEveryImplementation() {
        assertThat(new ClassFileImporter()
                        .importPackagesOf(ClusterFilter.class).stream()
                                .filter(type -> type.isAssignableTo(ClusterFilter.class) && !type.isInterface())
                                .map(JavaClass::getName))
                .containsExactlyInAnyOrderElementsOf(ClusterFilterChain.ALL.stream()
                        .map(each -> each.getClass().getName())
                        .toList());
    }
}
