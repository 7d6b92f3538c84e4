package io.qonnect.agent.kubernetes.views;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.record.Json;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeMapperTest {
    private static NodeView view(String json) {
        return NodeView.of(Json.tryRead(json.replace('\'', '"').getBytes(UTF_8), JsonNode.class)
                .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "aws:///eu-west-1a/i-1, eks.amazonaws.com/capacityType, SPOT, aws, spot",
        "aws:///eu-west-1a/i-1, eks.amazonaws.com/capacityType, ON_DEMAND, aws, on-demand",
        "aws:///eu-west-1a/i-1, karpenter.sh/capacity-type, spot, aws, spot",
        "azure:///subscriptions/s, karpenter.sh/capacity-type, reserved, azure, on-demand",
        "gce://p/europe-north1-a/n, cloud.google.com/gke-preemptible, true, gcp, spot",
        "gce://p/europe-north1-a/n, cloud.google.com/gke-provisioning, standard, gcp, on-demand",
        "'', cloud.google.com/gke-spot, true, gcp, spot",
        "'', eks.amazonaws.com/nodegroup, web, aws, on-demand",
        "'', kubernetes.azure.com/scalesetpriority, spot, azure, spot",
        "'', kubernetes.azure.com/priority, spot, azure, spot",
        "'', karpenter.sh/capacity-type, spot, , spot",
        "aws:///eu-west-1a/i-1, qonnect.io/capacity-type, spot, aws, spot",
        "eks-hybrid:///eu-west-1/c/n, eks.amazonaws.com/compute-type, hybrid, , ",
        "k3s://n, node.kubernetes.io/instance-type, k3s, , "
    })
    void derivesProviderAndCapacityType(
            String providerId, String label, String value, @Nullable String provider, @Nullable String capacityType) {
        NodeView node = view("{'metadata': {'labels': {'%s': '%s'}}, 'spec': {'providerID': '%s'}}"
                .formatted(label, value, providerId));
        assertThat(node.labels().get(NodeLabels.PROVIDER)).isEqualTo(provider);
        assertThat(node.labels().get(NodeLabels.CAPACITY_TYPE)).isEqualTo(capacityType);
    }

    @Test
    void readsGpusAndTheTaintsThatKeepPodsOff() {
        NodeView node = view(
                "{'spec': {'taints': [{'key': 'ml', 'effect': 'NoSchedule'}, {'key': 'soft', 'effect': 'PreferNoSchedule'}]}, 'status': {'allocatable': {'nvidia.com/gpu': '2', 'nvidia.com/mig-1g.5gb': '7', 'hugepages-2Mi': '4'}}}");
        assertThat(node.gpus()).isEqualTo(9);
        assertThat(node.taints()).containsExactly(new NodeTaint("ml", "", "NoSchedule"));
        assertThat(node.schedulable()).isFalse();
    }

    @Test
    void labelTellsAGpuNodeBeforeItsDevicePluginRuns() {
        assertThat(view("{'metadata': {'labels': {'cloud.google.com/gke-accelerator': 'nvidia-l4'}}}")
                        .gpus())
                .isEqualTo(1);
        assertThat(view("{'metadata': {'labels': {'nvidia.com/gpu.present': 'false'}}}")
                        .gpus())
                .isZero();
    }

    @Test
    void cordonIsATaint() {
        assertThat(view("{'spec': {'unschedulable': true}}").taints()).containsExactly(NodeTaint.CORDONED);
    }
}
