package io.qonnect.client.text;

import io.qonnect.admission.document.AmbiguousScalarDetector;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/**
 * Quotes strings that would otherwise be read as another type or lose characters. The library leaves some of them
 * unquoted, such as {@code NULL}, and drops white space at the edges of multi-line blocks.
 */
final class QuotingYamlRepresenter extends StandardRepresenter {
    private static final Pattern LOSSY = Pattern.compile("\\A[ \n]|\n +\\z|[\\x85\\u2028\\u2029\\uFEFF]");

    QuotingYamlRepresenter(DumpSettings settings) {
        super(settings);
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
        if (tag.equals(Tag.STR) && LOSSY.matcher(value).find()) {
            return super.representScalar(tag, value, ScalarStyle.DOUBLE_QUOTED);
        }
        boolean ambiguous =
                tag.equals(Tag.STR) && style == ScalarStyle.PLAIN && !AmbiguousScalarDetector.isSafeUnquoted(value);
        return super.representScalar(tag, value, ambiguous ? ScalarStyle.SINGLE_QUOTED : style);
    }
}
