package io.qonnect.kb.record;

import java.lang.module.ModuleDescriptor;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The version of QONNECT, which every process puts into its records so that {@code qonnect doctor} can report outdated
 * processes.
 */
public final class ProductVersion {
    /** Version of this process; {@code 0.0.0} if it does not run from a jar. */
    public static final String CURRENT =
            Objects.requireNonNullElse(ProductVersion.class.getPackage().getImplementationVersion(), "0.0.0");

    /** Orders versions by their numbers, with a pre-release below its release. */
    public static final Comparator<String> ORDER = Comparator.comparing(ModuleDescriptor.Version::parse);

    private static final Pattern FORM =
            Pattern.compile("\\d{1,6}\\.\\d{1,6}\\.\\d{1,6}(-[A-Za-z]{1,16}(\\.?\\d{1,6})?)?");

    private ProductVersion() {}

    /** Returns whether a text is a version such as {@code 1.2.3} or {@code 1.2.3-rc.1}. */
    public static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }
}
