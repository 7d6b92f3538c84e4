package io.qonnect.routes;

import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.camel.EtcdClusterService;
import io.qonnect.routes.etcd.LeaseListener;
import io.qonnect.routes.process.Mailbox;
import java.util.UUID;

/** Forwards lease changes to the lead's event loop and to the users' routes. */
final class LeaseEventForwarder implements LeaseListener {
    private final Mailbox mailbox;
    private final EtcdClusterService leadership;

    LeaseEventForwarder(Mailbox mailbox, EtcdClusterService leadership) {
        this.mailbox = mailbox;
        this.leadership = leadership;
    }

    @Override
    public void granted(long epoch, long mayActUntilNanos) {
        // Notify the Camel routes before the main loop. The loop may give up the leadership at once, and a later call
        // of granted() would leave the routes believing that this replica still leads.
        leadership.granted(epoch, mayActUntilNanos);
        mailbox.postInput(new LeadInput.LeaseRenewed(mayActUntilNanos));
        mailbox.postInput(new LeadInput.TermGranted(epoch, UUID.randomUUID().toString()));
    }

    @Override
    public void renewed(long mayActUntilNanos) {
        mailbox.postInput(new LeadInput.LeaseRenewed(mayActUntilNanos));
        leadership.renewed(mayActUntilNanos);
    }

    @Override
    public void lost(String why) {
        leadership.lost(why);
        mailbox.postInput(new LeadInput.LeaseLost(why));
    }
}
