package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListingSorterTest {
    record Site(String site, @Nullable Double watts) {}

    private static final List<Site> SITES =
            List.of(new Site("edge-10", 1200.0), new Site("edge-9", null), new Site("cloud", 900.0));
    private static final ResourceListing<Site> LISTING = ResourceListing.of(
            view -> SITES,
            site -> "site/" + site.site(),
            List.of(
                    ResourceListing.column("SITE", Site::site),
                    ResourceListing.<Site>wide("IDLE POWER", site -> "any text").sortedBy(Site::watts)));

    private static List<String> sorted(String by, boolean largestFirst) {
        return new ListingSorter<>(LISTING, by)
                .sort(SITES, site -> site, largestFirst).stream()
                        .map(Site::site)
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle-power", "IDLE POWER", "idle_power", "watts", ".watts", "{.watts}"})
    void sortsByAmountWithUnknownValuesLast(String by) {
        assertThat(sorted(by, false)).containsExactly("cloud", "edge-10", "edge-9");
        assertThat(sorted(by, true)).containsExactly("edge-10", "cloud", "edge-9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"site", "name", ".metadata.name"})
    void sortsNumbersInNamesAsNumbers(String by) {
        assertThat(sorted(by, false)).containsExactly("cloud", "edge-9", "edge-10");
    }

    @Test
    void namesTheColumnsIfNoItemHasTheField() {
        assertThatThrownBy(() -> sorted("prize", false))
                .isInstanceOf(RequestFailed.class)
                .hasMessageEndingWith("site, idle-power.");
    }

    @Test
    void doesNotIgnoreAMinusThatAsksForTheReverseOrder() {
        assertThatThrownBy(() -> sorted("-idle-power", false)).hasMessageContaining("no reverse order");
    }
}
