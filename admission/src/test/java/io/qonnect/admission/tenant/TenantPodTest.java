package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a tenant's pods and claims may use. */
class TenantPodTest {
    private static final String SIZE = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            priorityClassName: system-node-critical | priorityClasses=system-node-critical
            priorityClassName: '', runtimeClassName: '', hostNetwork: false, tolerations: [], priority: 0 |
            priority: 2000001000 | refused=pod.priority
            overhead: {cpu: 1} | refused=pod.overhead
            runtimeClassName: kata | runtimeClasses=kata
            nodeName: master-1 | fields=pod.nodeName
            schedulerName: volcano | fields=pod.schedulerName
            schedulerName: default-scheduler, nodeSelector: {disk: ssd} |
            resourceClaims: [{name: gpu, resourceClaimName: gpu}] | fields=pod.resourceClaims
            somethingOfNextYear: {level: 1} | fields=pod.somethingOfNextYear
            tolerations: [{operator: Exists}] | tolerations=*
            tolerations: [{operator: Exists, effect: NoSchedule}] | tolerations=*
            tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}, {key: gpu, value: a}] | tolerations=node-role.kubernetes.io/control-plane tolerations=gpu
            tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}] | tolerations=node.kubernetes.io/unschedulable
            tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}] |
            volumes: [{name: a, nfs: {server: nas, path: /bank}}] | volumes=nfs
            volumes: [{name: a, awsElasticBlockStore: {volumeID: vol-1}}] | volumes=awsElasticBlockStore
            volumes: [{name: a, csi: {driver: smb.csi.k8s.io}}] | volumes=csi/smb.csi.k8s.io
            volumes: [{name: a, emptyDir: {}}, {name: b, secret: {secretName: b}}, {name: c}] |
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaceSelector: {}}]}} | namespaces=*
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [shop, bank]}]}} | namespaces=bank
            affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, namespaceSelector: {matchLabels: {team: x}}}}]}} | namespaces=*
            affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [shop]}]}}]}} | namespaces=*
            affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop, bank]}]}}]}} | namespaces=bank
            affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]}} |
            """)
    void judgesTheFieldsOfAPod(String fields, @Nullable String needs) {
        ShopTenant.assertNeeds(ShopTenant.deployment(fields), needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            apps/v1 StatefulSet | spec: {selector: {matchLabels: {app: web}}, TEMPLATE} |
            apps/v1 DaemonSet | spec: {selector: {matchLabels: {app: web}}, TEMPLATE} |
            batch/v1 Job | spec: {ONCE} |
            batch/v1 CronJob | spec: {schedule: '0 * * * *', jobTemplate: {spec: {ONCE}}} |
            camel.apache.org/v1 Integration | spec: {TEMPLATE} |
            camel.apache.org/v1 Pipe | spec: {integration: {TEMPLATE}} |
            argoproj.io/v1alpha1 Rollout | spec: {TEMPLATE} | kinds=Rollout.argoproj.io
            ray.io/v1 RayCluster | spec: {workerGroupSpecs: [{TEMPLATE}]} | kinds=RayCluster.ray.io
            postgresql.cnpg.io/v1 Cluster | spec: {priorityClassName: high, storage: {storageClass: fast}, affinity: {tolerations: [{key: db}]}} | kinds=Cluster.postgresql.cnpg.io storageClasses=fast tolerations=db
            """)
    void findsPodsWhereverTheyAreDescribed(String type, String body, @Nullable String furtherNeeds) {
        String filled = body.replace("TEMPLATE", ShopTenant.template("priorityClassName: high"))
                .replace("ONCE", ShopTenant.template("priorityClassName: high, restartPolicy: Never"));

        ShopTenant.assertNeeds(
                ShopTenant.object(type, null, filled),
                ("priorityClasses=high " + Objects.toString(furtherNeeds, "")).strip());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | volumeMode: Filesystem |
            | storageClassName: fast | storageClasses=fast
            volume.beta.kubernetes.io/storage-class: fast | volumeMode: Filesystem | storageClasses=fast
            volume.beta.kubernetes.io/storage-class: '' | volumeMode: Filesystem | volumes=persistentVolume/*
            nfs.io/storage-path: bank | volumeMode: Filesystem | annotations=nfs.io/storage-path
            helm.sh/resource-policy: keep | volumeMode: Filesystem |
            | volumeAttributesClassName: gold | storageClasses=gold
            | volumeName: pv-bank, storageClassName: '' | volumes=persistentVolume/pv-bank
            | storageClassName: '' | volumes=persistentVolume/*
            | selector: {matchLabels: {owner: bank}} | volumes=persistentVolume/*
            | dataSource: {kind: PersistentVolumeClaim, name: old} |
            | dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: old} |
            | dataSourceRef: {kind: PersistentVolumeClaim, name: db, namespace: bank} | namespaces=bank
            | dataSourceRef: {apiGroup: cdi.kubevirt.io, kind: VolumeCloneSource, name: db} | volumes=dataSource/VolumeCloneSource.cdi.kubevirt.io
            """)
    void judgesClaimsAndTheirTemplatesAlike(@Nullable String annotations, String fields, @Nullable String needs) {
        String spec = "spec: {" + SIZE + ", " + fields + "}";
        String annotated = "annotations: {" + Objects.toString(annotations, "") + "}";
        String statefulSet =
                "spec: {selector: {matchLabels: {app: web}}, %s, volumeClaimTemplates: [{metadata: {name: a, %s}, %s}]}"
                        .formatted(ShopTenant.template("subdomain: web"), annotated, spec);
        String ephemeral = "volumes: [{name: a, ephemeral: {volumeClaimTemplate: {metadata: {%s}, %s}}}]"
                .formatted(annotated, spec);

        ShopTenant.assertNeeds(ShopTenant.object("v1 PersistentVolumeClaim", annotations, spec), needs);
        ShopTenant.assertNeeds(ShopTenant.object("apps/v1 StatefulSet", null, statefulSet), needs);
        ShopTenant.assertNeeds(ShopTenant.deployment(ephemeral), needs);
    }

    @Test
    void judgesThePodAnnotationsThatAskForANetwork() {
        String annotations =
                "annotations: {checksum/config: a, vault.hashicorp.com/role: b, k8s.v1.cni.cncf.io/networks: bank/c}, ";
        String deployment = ShopTenant.deployment("subdomain: web").replace("{labels:", "{" + annotations + "labels:");

        ShopTenant.assertNeeds(deployment, "annotations=k8s.v1.cni.cncf.io/networks");
    }

    @Test
    void saysHowAnOperatorExtendsTheListWithoutLosingItsEntries() {
        Tenant tenant = ShopTenant.with(List.of(), Map.of("priorityClasses", List.of("batch-*")));

        assertThat(ShopTenant.violations(tenant, ShopTenant.deployment("priorityClassName: batch-low")))
                .isEmpty();
        assertThat(ShopTenant.violations(tenant, ShopTenant.deployment("priorityClassName: high")))
                .extracting(violation -> violation.problem().sentence())
                .containsExactly("Deployment web has the priority class \"high\"; the tenant shop needs permission for"
                        + " that, because its pods could preempt those of neighbours. Remove it, or ask an operator to"
                        + " run `qonnect set tenant shop --allow priorityClasses='batch-*,high'` or to add \"high\" to"
                        + " spec.allow.priorityClasses of its Tenant resource.");
    }

    @Test
    void putsNoTextOfAManifestIntoACommandUnlessItIsAPlainName() {
        assertThat(ShopTenant.violations(
                        ShopTenant.DEFAULT_LIMITS, ShopTenant.deployment("runtimeClassName: 'a,*; ls'")))
                .extracting(violation -> violation.problem().fix())
                .containsExactly("Remove it");
    }

    @Test
    void tellsTwoUsesApartIfOneReachesFurther() {
        Function<String, TenantViolation.Use> use = path -> ShopTenant.violations(
                        ShopTenant.DEFAULT_LIMITS,
                        ShopTenant.deployment("volumes: [{name: a, nfs: {server: nas, path: " + path + "}}]"))
                .get(0)
                .use();

        assertThat(use.apply("/shop")).isEqualTo(use.apply("/shop")).isNotEqualTo(use.apply("/bank"));
    }
}
