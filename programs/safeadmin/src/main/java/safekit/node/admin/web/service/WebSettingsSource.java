package safekit.node.admin.web.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.web.WebSettings;
import safekit.api.web.WebSettings.Login;
import safekit.api.web.WebSettings.Transport;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.web.WebConfig;
import safekit.linux.sys.ProcFile;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.web.PublicPages;

/** Computes the settings that the web service follows. Thread-safe, and holds no lock. */
public final class WebSettingsSource {
    private static final System.Logger LOG = System.getLogger(WebSettingsSource.class.getName());
    private static final String NOT_SET_UP = "it is not set up; run safekit webservercfg";
    private static final String DEFAULT_LOG_LEVEL = "info";
    private static final int DEFAULT_HTTPS_PORT = 9453;

    private final ClusterCommands cluster;
    private final Accounts accounts;
    private final Certificates certificates;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable WebSettings> polled = new AtomicReference<>();

    /**
     * Stays in force while a file has an error. Clients can then still connect, and their requests
     * are refused with the file and the line.
     */
    private volatile @Nullable WebConfig lastValid;

    public WebSettingsSource(
            ClusterCommands cluster, Accounts accounts, Certificates certificates) {
        this.cluster = cluster;
        this.accounts = accounts;
        this.certificates = certificates;
        accounts.addListener(this::notifyListeners);
        certificates.addListener(this::notifyListeners);
    }

    /** Adds what is run when the settings may have changed. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    private void notifyListeners() {
        listeners.forEach(Runnable::run);
    }

    /**
     * The current settings. Tells the listeners about changes that have no event: new addresses.
     */
    WebSettings poll() {
        WebSettings now = current();
        if (!now.equals(polled.getAndSet(now))) {
            notifyListeners();
        }
        return now;
    }

    /** A file with an error counts as set up, so that the error is shown. */
    boolean isSetUp() {
        try {
            return accounts.isSetUp();
        } catch (CommandFailed broken) {
            return true;
        }
    }

    public WebSettings current() {
        try {
            if (!accounts.isSetUp()) {
                lastValid = null;
                return unusable(NOT_SET_UP);
            }
            WebConfig config = accounts.config();
            lastValid = config;
            return settings(config);
        } catch (CommandFailed broken) {
            WebConfig previous = lastValid;
            return previous == null ? unusable(broken.sentence()) : settings(previous);
        }
    }

    private WebSettings unusable(String obstacle) {
        return new WebSettings(
                nodeName(),
                Transport.NONE,
                DEFAULT_HTTPS_PORT,
                Login.PASSWORD,
                List.of(),
                null,
                false,
                false,
                DEFAULT_LOG_LEVEL,
                obstacle);
    }

    private WebSettings settings(WebConfig config) {
        WebSettings.TlsIdentity identity = config.isPlainHttp() ? null : certificates.identity();
        Transport transport = Transport.HTTP;
        String obstacle = null;
        if (identity != null) {
            transport = Transport.HTTPS;
        } else if (!config.isPlainHttp()) {
            transport = Transport.NONE;
            obstacle =
                    Objects.requireNonNullElse(
                            certificates.obstacle(),
                            "this node has no certificate; run safekit webservercfg --https");
        }
        Login login =
                switch (config.authentication()) {
                    case FILE, LDAP -> Login.PASSWORD;
                    case OPENID -> Login.OPENID;
                    case NONE -> Login.NONE;
                };
        return new WebSettings(
                nodeName(),
                transport,
                config.httpsPort(),
                login,
                hostNames(config),
                identity,
                config.has("ApiKeyManagement"),
                config.has("accesslog"),
                Objects.requireNonNullElse(config.value("Loglevel"), DEFAULT_LOG_LEVEL),
                obstacle);
    }

    /** The console at this node's first address in the cluster; null if it is not set up. */
    public @Nullable String consoleUrl() {
        WebSettings now = current();
        return now.transport() == Transport.NONE ? null : url(now, now.node()) + "/console/";
    }

    private List<String> hostNames(WebConfig config) {
        var names = new ArrayList<>(List.of("localhost", "::1", hostName(), nodeName()));
        names.addAll(clusterAddresses());
        names.addAll(interfaceAddresses());
        names.addAll(certificates.certifiedNames());
        String more = Objects.requireNonNullElse(config.value("ServerAlias"), "");
        names.addAll(List.of(more.split("[\\s,]+", -1)));
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> name.matches("[a-z0-9_.:-]+"))
                .distinct()
                .sorted()
                .toList();
    }

    /** Where clients reach the service with these settings. */
    String url(WebSettings settings) {
        return url(settings, hostName());
    }

    private String url(WebSettings settings, String defaultHost) {
        String host = clusterAddresses().stream().findFirst().orElse(defaultHost);
        boolean plain = settings.transport() == Transport.HTTP;
        return "%s://%s:%s"
                .formatted(
                        plain ? "http" : "https",
                        host.contains(":") ? "[" + host + "]" : host,
                        plain ? PublicPages.PORT : settings.httpsPort());
    }

    private String nodeName() {
        Cluster applied = cluster.current();
        return applied == null ? hostName() : applied.ownNode();
    }

    /** This node's addresses as cluster.xml has them. */
    private List<String> clusterAddresses() {
        Cluster applied = cluster.current();
        var addresses = new ArrayList<String>();
        if (applied != null) {
            for (Lan lan : applied.config().lans()) {
                Node node = lan.node(applied.ownNode());
                if (node != null) {
                    addresses.add(node.address().host().replaceAll("[\\[\\]]", ""));
                }
            }
        }
        return addresses;
    }

    /** These include the virtual IP addresses that this node has at the moment. */
    private static List<String> interfaceAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .map(address -> address.replaceFirst("%.*", ""))
                    .toList();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the network interfaces cannot be read: {0}", e);
            return List.of();
        }
    }

    private static String hostName() {
        try {
            return ProcFile.line(Path.of("/proc/sys/kernel/hostname"));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the host name cannot be read: {0}", e);
            return "localhost";
        }
    }
}
