package io.qonnect.gateway.api;

import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.analysis.advice.Advisor;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The API operation that lists advice. It reads answers that were computed beforehand, and runs no dry run. */
final class AdviceQueryHandlers {
    private final Advisor advisor;

    /** A page of an {@link AdviceReport}, with the fields of a {@link ResultPage}. */
    record AdvicePage(
            List<Advice> items,
            int total,
            @Nullable String next,
            int examined,
            @Nullable Instant oldest,
            List<AdviceReport.NotExamined> notExamined,
            List<String> remarks) {}

    AdviceQueryHandlers(Advisor advisor) {
        this.advisor = advisor;
    }

    ApiReply list(ApiRequest request) {
        AdviceReport report =
                advisor.report(key -> request.includes(key) && request.matchesFilter("application", key.toString()));
        ResultPage<Advice> page = ResultPage.of(
                        request,
                        IntStream.range(0, report.items().size()).boxed(),
                        rank -> HexFormat.of().toHexDigits(rank.intValue()))
                .map(report.items()::get);
        return ApiReply.json(new AdvicePage(
                page.items(),
                page.total(),
                page.next(),
                report.examined(),
                report.oldest(),
                report.notExamined(),
                report.remarks()));
    }
}
