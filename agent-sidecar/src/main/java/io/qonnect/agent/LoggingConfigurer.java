package io.qonnect.agent;

import static java.util.Map.entry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures logging for the agent and the watchdog. Logging is configured in code because the classes that parse a
 * configuration file would stay in memory in each cluster.
 */
final class LoggingConfigurer {
    private static final String PATTERN = "%d{HH:mm:ss.SSS} %-5level %-12.12thread %logger{20} %msg%n%ex{short}";

    private static final Map<String, Level> LOG_LEVEL_OVERRIDES = Map.ofEntries(
            entry("org.apache.kafka", Level.WARN),
            // this logger would log every connection attempt while Kafka is unreachable; the agent itself logs once
            // when Kafka is lost and once when Kafka is back
            entry("org.apache.kafka.clients.NetworkClient", Level.OFF),
            // this logger would log every request for a topic that the agent's Kafka user may not read
            entry("org.apache.kafka.clients.Metadata", Level.OFF),
            // this logger warns about duplicate client ids, which occur only in tests that run several agents in one
            // JVM
            entry("org.apache.kafka.common.utils.internals.AppInfoParser", Level.ERROR));

    private LoggingConfigurer() {}

    /** Sets up logging, unless {@code -Dlogback.configurationFile} names a configuration file. */
    static void configure() {
        if (System.getProperty("logback.configurationFile") != null) {
            return;
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        LOG_LEVEL_OVERRIDES.forEach((name, level) -> context.getLogger(name).setLevel(level));
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(appender);
    }
}
