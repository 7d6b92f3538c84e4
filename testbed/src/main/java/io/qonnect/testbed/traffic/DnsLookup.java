package io.qonnect.testbed.traffic;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Looks up addresses at one DNS server, without a cache.
 *
 * @param server address of the DNS server
 */
record DnsLookup(String server) implements HostResolver {
    private static final String FIRST_TIMEOUT_MILLIS = "500";
    private static final String TRIES = "3";

    @Override
    @SuppressWarnings("BanJNDI") // safe: JNDI's DNS provider reads only strings and creates no objects from them
    public List<String> addresses(String name) throws NamingException {
        Properties settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.setProperty(Context.PROVIDER_URL, "dns://" + server);
        settings.setProperty("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MILLIS);
        settings.setProperty("com.sun.jndi.dns.timeout.retries", TRIES);
        InitialDirContext dns = new InitialDirContext(settings);
        try {
            Attribute found = dns.getAttributes(name + ".", new String[] {"A"}).get("A");
            List<String> addresses = new ArrayList<>();
            if (found != null) {
                NamingEnumeration<?> values = found.getAll();
                while (values.hasMore()) {
                    addresses.add(String.valueOf(values.next()));
                }
            }
            return Collections.unmodifiableList(addresses);
        } catch (NameNotFoundException unknown) {
            return List.of();
        } finally {
            dns.close();
        }
    }
}
