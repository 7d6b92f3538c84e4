package io.qonnect.client.store.versions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;

/** Versions of one application with a Secret. */
final class Shop {
    static final AppKey KEY = AppKey.parse("shop");

    private Shop() {}

    static Application of(String setting, String password) {
        return with("""
                {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {setting: "%s"}},
                {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: "%s"}, data: {token: dG9rZW4tdmFsdWU=}}
                """.formatted(setting, password).replace("\n", " "));
    }

    static Application with(String manifests) {
        return ApplicationReader.read("""
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  components:
                  - name: web
                    manifests: [%s]
                """.formatted(manifests).getBytes(UTF_8)).orElseThrow();
    }
}
