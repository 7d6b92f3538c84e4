package io.qonnect.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.cli.command.cluster.DrainCommand;
import io.qonnect.cli.command.inspect.DescribeCommand;
import io.qonnect.cli.command.inspect.GetCommand;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import io.qonnect.kb.name.AppKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks that commands accept the names that {@code -o name} prints. */
class ArgumentParserTest {
    @ParameterizedTest
    @ValueSource(strings = {"bookinfo/bookinfo", "shops/web", "application/web"})
    void parsesPrintedApplicationNames(String key) {
        AppKey app = AppKey.parse(key);
        assertThat(ArgumentParser.app(QualifiedNames.application(app))).isEqualTo(app);
        assertThat(ArgumentParser.app(DisplayFormatter.app(app))).isEqualTo(app);
    }

    @Test
    void parsesPrintedClusterNames() {
        DrainCommand drain = new DrainCommand();
        new CommandLine(drain).parseArgs("cluster/fog-cost");
        assertThat(drain.name).isEqualTo("fog-cost");
    }

    @ParameterizedTest
    @CsvSource({"app, apps", "application, apps", "APPS, apps", "cluster, clusters", "component, components"})
    void parsesSingularAndPluralKinds(String given, GetCommand.ResourceType expected) {
        GetCommand get = new GetCommand();
        new CommandLine(get).parseArgs(given);
        assertThat(get.what).containsExactly(new KindConverter.KindAndName<>(expected, null));
    }

    @ParameterizedTest
    @CsvSource({
        "app/bookinfo, bookinfo",
        "application/bookinfo/bookinfo, bookinfo/bookinfo",
        "app bookinfo shop, bookinfo shop",
        "app application/bookinfo/bookinfo, application/bookinfo/bookinfo",
        "app/bookinfo application/shop/shop, bookinfo shop/shop",
    })
    void parsesNamesAsKubectlDoes(String given, String names) {
        DescribeCommand describe = new DescribeCommand();
        new CommandLine(describe).parseArgs(given.split(" "));
        assertThat(new DescribeCommand.ResourceType.Converter().requireNames(describe.what, describe.more))
                .containsExactly(names.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "app/bookinfo shop, 'After app/bookinfo comes \"shop\"; it must be app/NAME, too.'",
        "app/bookinfo cluster/fog-cost, 'After app/bookinfo comes \"cluster/fog-cost\"; it must be app/NAME, too.'",
        "app, Which app? Give its name.",
    })
    void explainsInvalidNames(String given, String sentence) {
        DescribeCommand describe = new DescribeCommand();
        new CommandLine(describe).parseArgs(given.split(" "));
        assertThatThrownBy(
                        () -> new DescribeCommand.ResourceType.Converter().requireNames(describe.what, describe.more))
                .hasMessage(sentence);
    }
}
