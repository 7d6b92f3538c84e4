package io.qonnect.testbed.simulation.reports;

import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.Dice;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of an application. Its database has a claim, and is renamed now and then. Its web server may use the
 * database's Secret, and may have an entry with a TLS Secret. Every Secret has the number of its version as its value.
 *
 * @param confined whether the namespace is a tenant with the clusters {@link #TENANT_CLUSTERS}
 * @param entry the policy of the web server's entry; null = it has none
 * @param database the name of the database's component
 */
record ShopVersion(
        String name,
        int version,
        boolean confined,
        boolean exclusive,
        @Nullable String entry,
        String database,
        Declaration ofDatabase,
        Declaration ofWeb,
        boolean hasSecret,
        boolean sharesSecret) {
    static final String WEB = "web";
    static final List<String> DATABASES = List.of("db", "store");
    static final List<String> COMPONENTS = List.of("db", "store", WEB, EntrySpec.nameFor(WEB));
    static final List<String> TENANT_CLUSTERS = List.of("cloud-1", "cloud-2", "fog-1", "edge-1");

    private static final String DEPLOYMENT = """
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}},
       template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: "main:%2$s", envFrom: [%3$s],
       resources: {requests: {cpu: 100m, memory: 64Mi}}}]}}}}""";
    private static final String SECRET =
            ", {apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {version: '%s'}}";
    private static final String CLAIM = """
      , {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
       spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""";
    private static final String INGRESS = """
      , {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}},
       {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web},
       spec: {tls: [{secretName: tls}], defaultBackend: {service: {name: web, port: {number: 80}}}}}""";

    static ShopVersion draw(String name, Dice dice) {
        boolean confined = dice.chance(0.3);
        boolean exclusive = dice.chance(0.2);
        String policy = exclusive || dice.chance(0.5) ? "Stays" : "Follows";
        return new ShopVersion(
                name,
                1,
                confined,
                exclusive,
                !confined && dice.chance(0.5) ? policy : null,
                "db",
                Declaration.draw(dice),
                Declaration.draw(dice),
                dice.chance(0.6),
                dice.chance(0.5));
    }

    ShopVersion next(Dice dice) {
        return new ShopVersion(
                name,
                version + 1,
                confined,
                exclusive,
                entry,
                dice.chance(0.3) ? dice.oneOf(DATABASES) : database,
                dice.chance(0.35) ? Declaration.draw(dice) : ofDatabase,
                dice.chance(0.35) ? Declaration.draw(dice) : ofWeb,
                hasSecret || dice.chance(0.4),
                sharesSecret);
    }

    AppKey key() {
        return new AppKey(name, name);
    }

    /** Returns the declaration of a component. That of an entry is the one of its pods. */
    Declaration declarationOf(String component) {
        return DATABASES.contains(component) ? ofDatabase : ofWeb;
    }

    boolean allows(String component, Member cluster, boolean declaredLabelsOnly) {
        return (!confined || TENANT_CLUSTERS.contains(cluster.name()))
                && declarationOf(component).allows(cluster, declaredLabelsOnly);
    }

    byte[] document() {
        String password = hasSecret ? "{secretRef: {name: password}}" : "";
        String ofData = DEPLOYMENT.formatted("db", version, password)
                + CLAIM
                + (hasSecret ? SECRET.formatted("password", version) : "");
        String web = DEPLOYMENT.formatted(WEB, version, sharesSecret ? password : "")
                + (entry != null ? INGRESS + SECRET.formatted("tls", version) : "");
        return """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: %s}
        spec: {failover: {fencing: %s}, components: [{name: %s, %smanifests: [%s]}, {name: web, %s%smanifests: [%s]}]}
        """.formatted(
                        name,
                        exclusive ? "Strict" : "None",
                        database,
                        ofDatabase.yaml(),
                        ofData,
                        ofWeb.yaml(),
                        entry == null ? "" : "entry: " + entry + ", ",
                        web)
                .getBytes(StandardCharsets.UTF_8);
    }

    byte[] tenantDocument() {
        return "apiVersion: qonnect.io/v1alpha1\nkind: Tenant\nmetadata: {name: %s}\nspec: {clusters: %s}"
                .formatted(name, TENANT_CLUSTERS)
                .getBytes(StandardCharsets.UTF_8);
    }
}
