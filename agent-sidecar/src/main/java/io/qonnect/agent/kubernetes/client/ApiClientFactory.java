package io.qonnect.agent.kubernetes.client;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.Config;
import io.kubernetes.client.util.KubeConfig;
import io.qonnect.connections.TextFileReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongSupplier;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/** Builds the official client for an API server, from a kubeconfig or from the pod that this process runs in. */
final class ApiClientFactory {
    private ApiClientFactory() {}

    /**
     * Builds the client.
     *
     * @param kubeconfig path of the kubeconfig; null = use the pod's service account
     * @param nanos a monotonic clock
     */
    static ApiClient of(@Nullable Path kubeconfig, LongSupplier nanos) throws IOException {
        try {
            return kubeconfig == null ? ofPod(System.getenv()) : ofUser(kubeconfig, nanos);
        } catch (RuntimeException unusable) {
            // the library throws a RuntimeException for certificates and keys that it cannot read
            throw new IOException(
                    "the credentials of " + (kubeconfig == null ? "the pod" : kubeconfig) + " cannot be used: "
                            + unusable.getMessage(),
                    unusable);
        }
    }

    static ApiClient ofPod(Map<String, String> environment) throws IOException {
        if (!environment.containsKey(Config.ENV_SERVICE_HOST) || !environment.containsKey(Config.ENV_SERVICE_PORT)) {
            throw new IOException("it names no file, and this is not a pod, which would have a service account");
        }
        return build(ClientBuilder.cluster());
    }

    private static ApiClient ofUser(Path kubeconfig, LongSupplier nanos) throws IOException {
        KubeConfig config = read(kubeconfig);
        ClientBuilder builder = ClientBuilder.kubeconfig(config);
        // the library would send the token in plain text to an address without a scheme
        String server = config.getServer();
        ApiClient api = build(builder.setBasePath(HttpUrl.get(server.contains("://") ? server : "https://" + server)
                .toString()));
        String token = token(config);
        if (token == null) {
            return api;
        }
        TokenInterceptor tokenInterceptor =
                new TokenInterceptor(token, () -> nextToken(kubeconfig), ApiClientFactory::inThread, nanos);
        return api.setHttpClient(api.getHttpClient()
                .newBuilder()
                .addInterceptor(tokenInterceptor)
                .build());
    }

    private static ApiClient build(ClientBuilder builder) {
        return builder.setApiClient(new ModelFreeApiClient(new OkHttpClient())).build();
    }

    private static KubeConfig read(Path kubeconfig) throws IOException {
        String text = TextFileReader.read(kubeconfig, StandardCharsets.UTF_8);
        if (text.lines().map(String::strip).allMatch(line -> line.isEmpty() || line.startsWith("#"))) {
            throw new IOException("the kubeconfig " + kubeconfig + " is empty; write the agent's credentials into it");
        }
        try {
            KubeConfig config = KubeConfig.loadKubeConfig(new StringReader(text));
            config.setFile(kubeconfig.toFile());
            return config;
        } catch (RuntimeException malformed) {
            // the library's message quotes lines of the file, which may hold a token
            throw new IOException(
                    kubeconfig + " is not a kubeconfig (" + malformed.getClass().getSimpleName()
                            + "); kubectl config view --kubeconfig " + kubeconfig + " says what is wrong");
        }
    }

    private static String nextToken(Path kubeconfig) throws IOException {
        String token = token(read(kubeconfig));
        if (token == null) {
            throw new IOException(kubeconfig + " gives none");
        }
        return token;
    }

    /**
     * Returns the current token from the kubeconfig user's credential plugin, token file or token field; null = the
     * user has none.
     */
    private static @Nullable String token(KubeConfig config) {
        Map<String, String> credentials = config.getCredentials();
        String token = credentials == null ? null : credentials.get(KubeConfig.CRED_TOKEN_KEY);
        // token files usually end with a line break, which is not allowed in a header
        return token == null || token.isBlank() ? null : token.strip();
    }

    private static void inThread(Runnable task) {
        Thread thread = new Thread(task, "token");
        thread.setDaemon(true);
        thread.start();
    }
}
