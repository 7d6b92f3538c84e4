package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the tenant {@code shop} can neither affect its neighbour {@code bank} nor exceed its own limits. */
class TenantCheckTest {
    private static final Tenant SHOP = read("""
            {clusters: [fog-1, edge-1], hosts: [shop.example.org, '*.shop.example.org'], kinds: [Cluster.postgresql.cnpg.io],
             quota: {components: 2, cpu: 1, memory: 1Gi}}""").orElseThrow();

    private static final String BACKEND = "{service: {name: web, port: {number: 80}}}";

    private static final String WEB = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
             template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web, resources: {requests: {%s}}}]}}}}""";

    private static ReadResult<Tenant> read(String spec) {
        return TenantDocumentCodec.read(
                StrictDocumentParser.inspect(
                        ("{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: " + spec + "}")
                                .getBytes(StandardCharsets.UTF_8)),
                1);
    }

    private static Application application(String fields, String manifests) {
        return ApplicationReader.read(
                        ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [{name: web, "
                                        + fields + " manifests: [" + manifests + "]}]}}")
                                .getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
    }

    private static List<Problem> problems(String fields, String manifests) {
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(application(fields, manifests), ChangeHeaders.NONE),
                        new NamespaceState(),
                        Optional.of(SHOP),
                        0,
                        null)
                .problems();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            v1 Service | | spec: {ports: [{port: 80}], externalIPs: [192.0.2.1]} | has externalIPs
            v1 Service | | spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerIP: 192.0.2.1} | has a loadBalancerIP
            v1 Service | | spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]} | names a nodePort
            v1 Service | | spec: {type: ExternalName, externalName: db.bank.svc} | ExternalName
            v1 Service | external-dns.alpha.kubernetes.io/hostname: 'shop.example.org, bank.example.org' | spec: {ports: [{port: 80}]} | bank.example.org
            v1 Service | external-dns.kubernetes.io/internal-hostname: bank.example.org | spec: {ports: [{port: 80}]} | bank.example.org
            v1 Service | external-dns.kubernetes.io/hostname: Shop.example.org. | spec: {ports: [{port: 80}]} |
            networking.k8s.io/v1 Ingress | | spec: {rules: [{host: bank.example.org}]} | bank.example.org
            networking.k8s.io/v1 Ingress | | spec: {rules: [{host: myshop.example.org}]} | myshop.example.org
            networking.k8s.io/v1 Ingress | | spec: {rules: [{host: '*.example.org'}]} | *.example.org
            networking.k8s.io/v1 Ingress | | spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: BACKEND}]}}]} | every host name
            networking.k8s.io/v1 Ingress | | spec: {defaultBackend: BACKEND} | defaultBackend
            networking.k8s.io/v1 Ingress | | spec: {rules: [{host: shop.example.org}], tls: [{hosts: [bank.example.org]}]} | bank.example.org
            networking.k8s.io/v1 Ingress | nginx.ingress.kubernetes.io/server-alias: bank.example.org | spec: {rules: [{host: shop.example.org}]} | bank.example.org
            networking.k8s.io/v1 Ingress | nginx.ingress.kubernetes.io/server-snippet: x | spec: {rules: [{host: shop.example.org}]} | server-snippet
            networking.k8s.io/v1 Ingress | | spec: {rules: [{host: shop.example.org}, {host: api.shop.example.org}]} |
            gateway.networking.k8s.io/v1 HTTPRoute | | spec: {parentRefs: [{name: shared}], hostnames: [bank.example.org]} | bank.example.org
            gateway.networking.k8s.io/v1 GRPCRoute | | spec: {parentRefs: [{name: shared}]} | every host name
            gateway.networking.k8s.io/v1 HTTPRoute | | spec: {parentRefs: [{kind: Service, name: db, namespace: bank}]} | another namespace
            gateway.networking.k8s.io/v1 HTTPRoute | | spec: {parentRefs: [{kind: Service, name: web}]} |
            gateway.networking.k8s.io/v1 Gateway | | spec: {} | Gateway.gateway.networking.k8s.io
            networking.istio.io/v1 VirtualService | | spec: {hosts: [db.bank.svc.cluster.local]} | db.bank.svc
            networking.istio.io/v1 VirtualService | | spec: {hosts: ['*']} | every host name
            networking.istio.io/v1 VirtualService | | spec: {hosts: [web, web.shop.svc.cluster.local, shop.example.org]} |
            networking.istio.io/v1 DestinationRule | | spec: {host: '*.svc.cluster.local'} | *.svc.cluster.local
            networking.istio.io/v1 ServiceEntry | | spec: {hosts: [bank.example.org]} | ServiceEntry.networking.istio.io
            networking.istio.io/v1alpha3 EnvoyFilter | | spec: {} | EnvoyFilter.networking.istio.io
            traefik.io/v1alpha1 IngressRoute | | spec: {} | IngressRoute.traefik.io
            autoscaling/v1 HorizontalPodAutoscaler | | spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}} |
            postgresql.cnpg.io/v1 Cluster | | spec: {} |
            rbac.authorization.k8s.io/v1 Role | | rules: [{apiGroups: [''], resources: [services], verbs: [create]}] | allows writing
            rbac.authorization.k8s.io/v1 Role | | rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}] | allows writing
            rbac.authorization.k8s.io/v1 Role | | rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [update]}] |
            camel.apache.org/v1 Integration | | spec: {flows: [{from: {uri: 'timer:x', steps: [{to: 'log:x'}]}}], traits: {container: {requestCPU: 100m, requestMemory: 64Mi}, ingress: {host: bank.example.org}}} | has the trait
            """)
    void refusesWhatCouldDivertTheTrafficOfANeighbour(
            String type, @Nullable String annotation, String body, @Nullable String refusal) {
        String[] versionAndKind = type.split(" ", 2);
        String manifest = "{apiVersion: %s, kind: %s, metadata: {name: web, annotations: {%s}}, %s}"
                .formatted(
                        versionAndKind[0],
                        versionAndKind[1],
                        Objects.toString(annotation, ""),
                        body.replace("BACKEND", BACKEND));

        List<Problem> problems = problems("", manifest);

        if (refusal == null) {
            assertThat(problems).isEmpty();
        } else {
            assertThat(problems)
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.sentence())
                            .startsWith(versionAndKind[1] + " web ")
                            .contains(refusal));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | cpu: 1, memory: 1Gi |
            | cpu: 1001m, memory: 1Gi | brings the tenant shop to 1001m of CPU; its quota is 1.
            replicas: 3, | cpu: 100m, memory: 512Mi | brings the tenant shop to 1536Mi of memory; its quota is 1Gi.
            | memory: 1Gi | component web requests no CPU
            | cpu: 1 | component web requests no memory
            placement: {clusterAffinity: {clusterNames: [cloud-1]}}, | cpu: 1, memory: 1Gi | is limited to cloud-1; the tenant shop may use only edge-1, fog-1.
            """)
    void keepsATenantWithinItsLimits(@Nullable String fields, String requests, @Nullable String refusal) {
        List<String> sentences = problems(Objects.toString(fields, ""), WEB.formatted(requests)).stream()
                .map(Problem::sentence)
                .toList();

        assertThat(sentences)
                .hasSize(refusal == null ? 0 : 1)
                .allMatch(sentence -> sentence.contains(Objects.toString(refusal)));
    }

    @Test
    void countsTheMostReplicasOfAnAutoscaler() {
        String scaler =
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: 11, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}";

        assertThat(problems("", WEB.formatted("cpu: 100m, memory: 1Mi") + "," + scaler))
                .singleElement()
                .extracting(Problem::found)
                .isEqualTo("brings the tenant shop to 1100m of CPU");
    }

    @ParameterizedTest
    @CsvSource({"9, web, 2, 1090", "9, other, 20, 1200", "9, other, 2, 1090", "1, web, 2, 1010", "1, other, 3, 1030"})
    void countsEachWorkloadWithItsOwnAutoscaler(int otherReplicas, String target, int max, long cpuMillis) {
        String other = WEB.formatted("cpu: 10m")
                .replace("web", "other")
                .replace("{selector", "{replicas: " + otherReplicas + ", selector");
        String manifests = String.join(
                ",", WEB.formatted("cpu: 100m"), other, scaledObject("a", "web", 10), scaledObject("b", target, max));

        assertThat(usage(manifests).cpuMillis()).isEqualTo(cpuMillis);
    }

    @Test
    void countsAnAutoscalerOfAnotherComponent() {
        String nextComponent = "]}, {name: scaler, manifests: [";
        String manifests = WEB.formatted("cpu: 100m") + nextComponent + scaledObject("a", "web", 10);

        assertThat(usage(manifests)).isEqualTo(new QuotaUsage(2, 1000, 0, 0));
    }

    @Test
    void countsAnAutoscaledIntegrationByItsPods() {
        String integration = """
                {apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: web},
                 spec: {replicas: 2, flows: [{from: {uri: 'timer:x', steps: [{to: 'log:x'}]}}]}},""";

        assertThat(usage(integration + scaledObject("a", "web", 8)).cpuMillis()).isEqualTo(1000);
    }

    @Test
    void doesNotOverflowWithAHugeAutoscaler() {
        String manifests = WEB.formatted("memory: 16Gi") + "," + scaledObject("a", "web", 1 << 30);

        assertThat(usage(manifests).memoryBytes()).isEqualTo(Long.MAX_VALUE);
    }

    private static QuotaUsage usage(String manifests) {
        return QuotaUsage.of(application("", manifests).spec());
    }

    private static String scaledObject(String name, String target, int max) {
        return """
                {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: %s},
                 spec: {scaleTargetRef: {name: %s}, maxReplicaCount: %d}}""".formatted(name, target, max);
    }

    @Test
    void countsADaemonSetOnceInTheQuotaButNotInPlacement() {
        String daemonSet = WEB.formatted("cpu: 100m").replace("Deployment", "DaemonSet");
        ApplicationSpec spec = application("replicas: 3,", daemonSet + "," + WEB.formatted("cpu: 10m"))
                .spec();

        assertThat(QuotaUsage.of(spec).cpuMillis()).isEqualTo(130);
        assertThat(spec.components().get(0).totalRequest().cpuMillis()).isEqualTo(30);
        assertThat(problems("", daemonSet)).extracting(Problem::found).containsExactly("requests no memory");
    }

    @Test
    void confinesComponentsToTheClustersOfTheTenant() {
        String web = WEB.formatted("cpu: 1, memory: 1Mi");
        Function<String, List<String>> clusters = fields -> SHOP.restrictToClusters(application(fields, web))
                .spec()
                .components()
                .get(0)
                .affinity()
                .clusterNames();

        assertThat(clusters.apply("")).containsExactly("edge-1", "fog-1");
        assertThat(clusters.apply("placement: {clusterAffinity: {clusterNames: [cloud-1, fog-1]}},"))
                .containsExactly("fog-1");
    }

    @Test
    void readsWhatItWritesAndNamesEveryMistake() {
        assertThat(TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(TenantDocumentCodec.of(SHOP))), 1)
                        .orElseThrow())
                .isEqualTo(SHOP);
        assertThat(read("{cluster: [a], hosts: ['*'], kinds: [Cluster], quota: {cpu: much, components: -1}}")
                        .problems())
                .extracting(Problem::path)
                .containsExactlyInAnyOrder(
                        "spec.cluster", "spec.hosts[0]", "spec.kinds[0]", "spec.quota.cpu", "spec.quota.components");
    }
}
