package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.report.BuiltImage;
import org.jspecify.annotations.Nullable;

/**
 * The state of an operator's build.
 *
 * @param build object of the operator that does the build
 * @param failure why it has failed; null = it has not
 * @param image the image that it has made, still without its object and source; null = none that others could run
 * @param ended whether the result is final
 */
public record BuildResult(
        ObjectRef build, @Nullable String failure, @Nullable BuiltImage image, boolean ended) {}
