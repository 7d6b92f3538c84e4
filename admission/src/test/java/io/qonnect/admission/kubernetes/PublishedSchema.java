package io.qonnect.admission.kubernetes;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1HorizontalPodAutoscaler;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Role;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V2HorizontalPodAutoscaler;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Derives the Kubernetes schema from the models of the official Java client, which are generated from Kubernetes'
 * OpenAPI document.
 */
final class PublishedSchema {
    private static final List<Class<?>> KINDS = List.of(
            V1ConfigMap.class,
            V1CronJob.class,
            V1DaemonSet.class,
            V1Deployment.class,
            V1HorizontalPodAutoscaler.class,
            V1Ingress.class,
            V1Job.class,
            V1NetworkPolicy.class,
            V1PersistentVolumeClaim.class,
            V1PodDisruptionBudget.class,
            V1Role.class,
            V1RoleBinding.class,
            V1Secret.class,
            V1Service.class,
            V1ServiceAccount.class,
            V1StatefulSet.class,
            V2HorizontalPodAutoscaler.class);

    private static final Map<Type, String> SCALARS = Map.of(
            String.class, "string",
            Boolean.class, "boolean",
            Integer.class, "int",
            Long.class, "long",
            byte[].class, "bytes",
            Quantity.class, "quantity",
            IntOrString.class, "int-or-string",
            OffsetDateTime.class, "time",
            Object.class, "any");

    private final Map<String, String> lines = new TreeMap<>();
    private final Deque<Class<?>> open = new ArrayDeque<>(KINDS);

    private PublishedSchema() {}

    /** One line for each type, in order of names. */
    static List<String> lines() throws ReflectiveOperationException {
        PublishedSchema schema = new PublishedSchema();
        while (!schema.open.isEmpty()) {
            Class<?> model = schema.open.pop();
            if (!schema.lines.containsKey(model.getSimpleName())) {
                schema.lines.put(model.getSimpleName(), schema.line(model));
            }
        }
        return List.copyOf(schema.lines.values());
    }

    private String line(Class<?> model) throws ReflectiveOperationException {
        Set<?> required = (Set<?>) model.getField("openapiRequiredFields").get(null);
        return model.getSimpleName()
                + Arrays.stream(model.getDeclaredFields())
                        .filter(field -> field.isAnnotationPresent(SerializedName.class))
                        .map(field -> " " + described(model, field, required))
                        .sorted()
                        .collect(Collectors.joining());
    }

    private String described(Class<?> model, Field field, Set<?> required) {
        String name = field.getAnnotation(SerializedName.class).value();
        // the server writes the status, so it is never part of a wish
        String type = name.equals("status") && KINDS.contains(model) ? "any" : type(field.getGenericType());
        return name + ":" + type + (required.contains(name) ? "!" : "");
    }

    private String type(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] of = generic.getActualTypeArguments();
            return of.length == 1 ? "[" + type(of[0]) + "]" : "{" + type(of[1]) + "}";
        }
        String scalar = SCALARS.get(type);
        if (scalar != null) {
            return scalar;
        }
        open.add((Class<?>) type);
        return ((Class<?>) type).getSimpleName();
    }
}
