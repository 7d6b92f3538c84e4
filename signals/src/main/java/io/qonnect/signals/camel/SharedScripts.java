package io.qonnect.signals.camel;

import groovy.lang.GroovyClassLoader;
import groovy.lang.GroovyShell;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.language.groovy.GroovyShellFactory;

/**
 * Compiles each script of the Kamelets once. Camel's own cache lets all sources that start together compile the same
 * script, which takes seconds and many megabytes for each of them.
 */
final class SharedScripts implements GroovyShellFactory {
    private final GroovyClassLoader loader = new GroovyClassLoader() {
        private final Map<String, Class<?>> scripts = new ConcurrentHashMap<>();

        @Override
        public Class<?> parseClass(String text) {
            return scripts.computeIfAbsent(text, super::parseClass);
        }
    };

    @Override
    public GroovyShell createGroovyShell(Exchange exchange) {
        return new GroovyShell() {
            @Override
            public GroovyClassLoader getClassLoader() {
                return loader;
            }
        };
    }
}
