package io.qonnect.cli.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.console.Console;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.operation.JoinCluster;
import io.qonnect.client.changes.operation.SetCluster;
import io.qonnect.client.install.ChartValues;
import io.qonnect.client.install.ClusterIdentity;
import io.qonnect.client.install.SetupHints;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.Connectivity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The steps in Kafka that {@code install} and {@code join --kube-context} share. Options change only the fields that they name.
 *
 * @param changes the options as fields of {@code set cluster}
 */
record MemberSetup(String name, Map<String, String> changes, Console console) {
    MemberSetup identifiedBy(String uid) {
        Map<String, String> all = new LinkedHashMap<>(changes);
        all.put("label." + ClusterIdentity.LABEL, uid);
        return new MemberSetup(name, all, console);
    }

    /** Returns the registration with the changes; null = the cluster has none yet. */
    ClusterRegistration applyTo(@Nullable ClusterRegistration present) {
        return ClusterRegistrationEditor.requireValid(
                ClusterRegistrationEditor.apply(present == null ? RegistrationOptions.blank(name) : present, changes));
    }

    /** Returns the values that give the agent the rights and the probe for the cluster's connectivity. */
    static JsonNode connectivityValues(ClusterRegistration member) {
        Connectivity declared = member.connectivityOrNone();
        return new ChartValues()
                .set("driver", declared.effectiveDriver().id())
                .set(
                        "expose",
                        declared.expose() == null ? "" : declared.expose().id())
                .set("loadBalancer", declared.loadBalancerOrNone())
                .json();
    }

    ClusterRegistration register(ConnectionOptions connection, Map<String, String> environment) {
        console.message("Registering " + name);
        MemberTopics.create(connection.kafka(), name, environment);
        ChangeContext context = connection.change();
        ClusterRegistration present =
                context.view(ViewTopic.Clusters).registrations().get(name);
        ClusterRegistration wanted = applyTo(present);
        if (!wanted.equals(present)) {
            (present == null ? new JoinCluster(wanted, false, false) : new SetCluster(name, changes))
                    .run(context, console::message);
        }
        return wanted;
    }

    /** Waits until the federation hears the agent, and says what the cluster still lacks. */
    void finish(
            ConnectionOptions connection,
            ClusterRegistration member,
            Duration timeout,
            SuggestedCommandFormatter commands,
            String again) {
        OperationProgress end = ProgressWaiter.until(connection, console, timeout, "Ask `doctor`.", view -> {
            ClusterProfile profile = view.profiles().get(name);
            return profile != null && profile.registered() && profile.ready()
                    ? OperationProgress.of(
                            OperationProgress.Outcome.Done,
                            SetupHints.of(member, profile, view.servedApi(name).orElse(null), commands, again))
                    : OperationProgress.of(
                            OperationProgress.Outcome.Waiting,
                            List.of(name + " is not ready: "
                                    + Optional.ofNullable(profile)
                                            .map(ClusterProfile::notReadyReason)
                                            .orElse("Streams has not seen it yet")));
        });
        console.data(name + " is Ready.");
        end.sentences().forEach(console::message);
    }
}
