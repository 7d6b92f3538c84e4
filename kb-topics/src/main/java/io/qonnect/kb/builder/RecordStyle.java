package io.qonnect.kb.builder;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The style in which the compiler generates {@code NameBuilder} and the interface {@code WithName} for a record with
 * {@code @Value.Builder}. A record that implements the interface has a {@code with} method for each field, so a new
 * field cannot be lost in a copy.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
@Value.Style(
        jdkOnly = true,
        builtinContainerAttributes = false,
        allowedClasspathAnnotations = {Override.class, Nullable.class})
public @interface RecordStyle {}
