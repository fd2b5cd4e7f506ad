package safekit.cli;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.xml.XmlBytes;

/** Reads a value of {@code -H} that consists of URLs, or begins with {@code [https:9453],}. */
final class ServerUrls {
    private static final Pattern PREFIX = Pattern.compile("(?i)\\s*\\[(https?)(:\\d+)?\\]\\s*,");
    private static final Pattern URL =
            Pattern.compile("(?i)(https?)://(\\[[^\\]]+\\]|[^:/@]+)(:\\d+)?/?");
    private static final int MAX_PORT = 65_535;

    private ServerUrls() {}

    /**
     * Whether the list has a URL of a server outside this node's cluster. Otherwise safeadmin
     * forwards the command over the link between the nodes, which needs no API key.
     *
     * @param unknown the answer if the user may not read the cluster's configuration
     */
    static boolean leavesCluster(String list, Path var, boolean unknown) throws IOException {
        var own = new HashSet<String>();
        // Only root can read the applied configuration; cluster_ip.xml has its resolved addresses.
        for (String name : List.of("cluster.xml", "cluster_ip.xml")) {
            Path file = var.resolve("cluster").resolve(name);
            if (Files.isReadable(file)) {
                addHosts(file, own);
            } else if (!Files.notExists(file)) {
                return unknown;
            }
        }
        for (String item : items(list)) {
            Matcher url = URL.matcher(item);
            if (url.matches() ? !own.contains(key(url.group(2))) : item.contains("://")) {
                return true;
            }
        }
        return false;
    }

    private static void addHosts(Path file, Set<String> hosts) throws IOException {
        String xml = XmlBytes.decode(file.toString(), Files.readAllBytes(file)).value();
        ClusterConfig config =
                xml == null ? null : ClusterReader.read(file.toString(), xml).value();
        for (Lan lan : config == null ? List.<Lan>of() : config.lans()) {
            for (Node node : lan.nodes()) {
                hosts.add(key(node.name()));
                hosts.add(key(node.address().host()));
            }
        }
    }

    private static String key(String host) {
        return host.replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
    }

    /** The items of the list, with the prefix applied to each host. */
    private static List<String> items(String list) {
        Matcher prefix = PREFIX.matcher(list);
        boolean prefixed = prefix.lookingAt();
        var items = new ArrayList<String>();
        for (String each : list.substring(prefixed ? prefix.end() : 0).split(",", -1)) {
            String item = each.strip();
            if (prefixed && !item.isEmpty() && !item.contains("://")) {
                String host = item.contains(":") && !item.startsWith("[") ? "[" + item + "]" : item;
                String port = prefix.group(2) == null ? "" : prefix.group(2);
                item = prefix.group(1) + "://" + host + port;
            }
            items.add(item);
        }
        return items;
    }

    /** The servers, each once and with its port. */
    static List<URI> parse(String list) throws UsageError {
        var servers = new LinkedHashSet<URI>();
        for (String item : items(list)) {
            servers.add(server(item));
        }
        return List.copyOf(servers);
    }

    private static URI server(String item) throws UsageError {
        if (item.contains("@")) {
            throw new UsageError(
                    "a URL after -H takes no user or password: set " + WebClient.KEY + " instead");
        }
        Matcher url = URL.matcher(item);
        if (!url.matches()) {
            throw noUrl(item);
        }
        String scheme = url.group(1).toLowerCase(Locale.ROOT);
        String usual = scheme.equals("https") ? ":9453" : ":9010";
        String port = url.group(3) == null ? usual : url.group(3);
        try {
            var server = new URI(scheme + "://" + url.group(2) + port);
            if (server.getHost() == null || server.getPort() < 1 || server.getPort() > MAX_PORT) {
                throw noUrl(item);
            }
            return server;
        } catch (URISyntaxException e) {
            throw noUrl(item);
        }
    }

    private static UsageError noUrl(String item) {
        return new UsageError(
                "'%s' is not a URL such as https://host:9453; to reach another cluster, give -H only such URLs"
                        .formatted(item));
    }
}
