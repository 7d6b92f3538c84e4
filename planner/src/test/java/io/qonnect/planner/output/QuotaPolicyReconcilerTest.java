package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.ShopWishes;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuotaPolicyReconcilerTest {
    private final LeadFixture lead = new LeadFixture();
    private final QuotaPolicyReconciler reconciler = new QuotaPolicyReconciler();
    private long generation;

    @BeforeEach
    void placeInA() {
        lead.cluster("a");
        lead.cluster("b");
        place("front a=0.9 b=0.1");
    }

    private void place(String sheet) {
        lead.wish(ShopWishes.wish(ShopWishes.one(), ++generation));
        lead.sheet(sheet);
        reconciler.onDecision(lead.decision());
    }

    private void tenant(String name, boolean deleted, boolean enforced, @Nullable Integer percent) {
        reconciler.onTenant(Tenant.builder(name, ++generation)
                .deleted(deleted)
                .quota(new Tenant.Quota(null, null, null, null, enforced, percent))
                .build());
    }

    private static byte[] policy(int percent) {
        return Json.bytes(new QuotaPolicy("shop", percent, null, null, null));
    }

    /** Returns the records to send as {@code cluster percent}. */
    private List<String> next() {
        return reconciler.next().stream()
                .map(record -> {
                    byte[] value = record.value();
                    return record.cluster() + " "
                            + (value == null
                                    ? "none"
                                    : Json.tryRead(value, QuotaPolicy.class)
                                            .orElseThrow()
                                            .rolloutPercent());
                })
                .toList();
    }

    @Test
    void sendsNothingUnlessAQuotaIsEnforced() {
        assertThat(next()).isEmpty();
        tenant("shop", false, false, 50);
        tenant("other", false, true, 50);
        assertThat(next()).isEmpty();
    }

    @Test
    void followsTheTenantWithoutANewDecision() {
        tenant("shop", false, true, null);
        assertThat(next()).containsExactly("a 25");
        tenant("shop", false, true, 50);
        assertThat(next()).containsExactly("a 50");
        tenant("shop", true, true, 50);
        assertThat(next()).containsExactly("a none");
    }

    @Test
    void appliesTheDefaultTenantUnlessTheNamespaceHasItsOwn() {
        tenant(Tenant.DEFAULT, false, true, 10);
        assertThat(next()).containsExactly("a 10");
        tenant("shop", false, false, null);
        assertThat(next()).containsExactly("a none");
    }

    @Test
    void followsAMove() {
        tenant("shop", false, true, null);
        lead.settle();
        next();
        place("front b=0.9 a=0.1");
        assertThat(next()).containsExactly("b 25");
        lead.settle();
        reconciler.onDecision(lead.decision());
        assertThat(next()).containsExactly("a none");
    }

    @Test
    void correctsWhatAnEarlierLeadLeft() {
        tenant("shop", false, true, null);
        reconciler.onTail("a", "shop", policy(25));
        reconciler.onTail("b", "shop", policy(25));
        assertThat(next()).containsExactly("b none");
    }

    @Test
    void sendsAgainWhatMayBeLost() {
        tenant("shop", false, true, null);
        reconciler.onSendFailed(reconciler.next().get(0));
        assertThat(next()).containsExactly("a 25");
        reconciler.reset();
        assertThat(next()).containsExactly("a 25");
        reconciler.onTail("a", "shop", policy(25));
        reconciler.reset();
        assertThat(next()).isEmpty();
        reconciler.onCommandTopic("a");
        assertThat(next()).containsExactly("a 25");
    }

    @Test
    void sendsTheTotalsWhenTheyChange() {
        tenant("shop", false, true, null);
        next();
        reconciler.onTenant(Tenant.builder("shop", ++generation)
                .quota(new Tenant.Quota(9, 2000L, 3L, 4L, true, null))
                .build());
        assertThat(reconciler.next())
                .singleElement()
                .extracting(QuotaOutputRecord::value)
                .isEqualTo(Json.bytes(new QuotaPolicy("shop", 25, 2000L, 3L, 4L)));
    }
}
