package io.qonnect.cli.page;

import static io.qonnect.cli.page.ResourceListing.column;
import static io.qonnect.cli.page.ResourceListing.wide;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.SlotState;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Defines the items and columns of {@code qonnect get sites}: the slots of spread components, those that need attention first. */
public final class SiteListing {
    /** A site, or a numbered slot, with its component. */
    public record Site(
            AppKey application,
            String component,
            @JsonUnwrapped SlotStatus status) {}

    public static final ResourceListing<Site> SITES = new ResourceListing<>(
            view -> view.decisionState().decisions().keySet().stream()
                    .sorted()
                    .flatMap(key -> ComponentStatus.of(view, key).stream())
                    .flatMap(component -> of(component).stream())
                    .toList(),
            site -> "site/" + site.application() + "/" + site.component() + "/"
                    + site.status().slot(),
            List.of(
                    column("APPLICATION", site -> DisplayFormatter.app(site.application())),
                    column("COMPONENT", Site::component),
                    column(
                            "CLUSTER",
                            site -> orDash(site.status().cluster())
                                    + (site.status().movingTo() == null
                                            ? ""
                                            : " -> " + site.status().movingTo())),
                    column("STATE", site -> site.status().state().name()),
                    column("READY", site -> site.status().ready()),
                    column("GENERATION", site -> generation(site.status())),
                    column(
                            "SINCE",
                            site -> orDash(Optional.ofNullable(site.status().since())
                                    .map(since -> since.truncatedTo(ChronoUnit.SECONDS))
                                    .orElse(null))),
                    wide("SLOT", site -> site.status().slot()),
                    wide("ACROSS", site -> orDash(site.status().labelValue())),
                    wide("WHY", site -> orDash(site.status().reason()))),
            site -> List.of(
                    site.status().state() == SlotState.Serving && !site.status().isSite()
                            ? "-"
                            : orDash(site.status().reason())),
            UnaryOperator.identity());

    private SiteListing() {}

    static List<Site> of(ComponentStatus component) {
        return component.slots().stream()
                .map(slot -> new Site(component.application(), component.component(), slot))
                .toList();
    }

    /** Returns the reported generation, followed by the wanted one if that differs. */
    private static String generation(SlotStatus slot) {
        Long wanted = slot.wantedGeneration();
        return orDash(slot.generation()) + (wanted == null || wanted.equals(slot.generation()) ? "" : "->" + wanted);
    }

    private static String orDash(@Nullable Object value) {
        return value == null ? "-" : DisplayFormatter.plain(value.toString());
    }
}
