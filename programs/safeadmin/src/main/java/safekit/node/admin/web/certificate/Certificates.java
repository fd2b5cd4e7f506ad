package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.web.WebSettings;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.web.CertificateRules;
import safekit.core.web.NameScope;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.certificate.ActiveCertificate.State;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.local.Reporter;
import safekit.node.problem.ProblemBoard;

/**
 * Keeps this node's server certificate up to date. All nodes share the cluster CA, and each issues
 * its own certificate with it. Files that the administrator has installed are only read.
 * Thread-safe.
 */
public final class Certificates implements AutoCloseable {
    static final String SET_UP = "run safekit webservercfg";
    static final String CA_ENTRY = "ca";

    private static final System.Logger LOG = System.getLogger(Certificates.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    /** Addresses come and go on interfaces, so they cause at most one new certificate a day. */
    private static final Duration INTERFACE_INTERVAL = Duration.ofDays(1);

    private final ServerNames names;
    private final SharedEntries shared;
    private final Issuer issuer;
    private final InstantSource clock;
    private final ActiveCertificate active;
    private final RestrictedCertificates restricted;
    private final Semaphore wakeUps = new Semaphore(0);

    /** Held while a certificate is issued, which takes seconds. Readers never need it. */
    private final Object issuing = new Object();

    /** Why the last attempt to issue a certificate has failed. */
    private volatile @Nullable String failure;

    private volatile boolean closed;

    public Certificates(Home home, ClusterCommands cluster, SharedEntries shared) {
        this(
                new ServerNames(home, cluster::current),
                shared,
                new PkiProcess(home),
                InstantSource.system());
    }

    Certificates(ServerNames names, SharedEntries shared, Issuer issuer, InstantSource clock) {
        this.names = names;
        this.shared = shared;
        this.issuer = issuer;
        this.clock = clock;
        active = new ActiveCertificate(names.home());
        restricted = new RestrictedCertificates(names, shared, issuer);
        shared.shareWithRestricted(RestrictedCertificates.PREFIX, restricted);
    }

    public void register(Handlers handlers) {
        new CertificateHandlers(this, names, clock).register(handlers);
    }

    /** Begins to follow the files, the cluster CA and the names of this node. */
    public void start(ProblemBoard board) {
        shared.addListener(this::refresh);
        active.addListener(this::refresh);
        board.addSource("the web certificate", this::problems);
        Threads.start("certificate renewal", this::keepRenewing);
    }

    /** Adds what is run after the certificate files have changed. */
    public void addListener(Runnable listener) {
        active.addListener(listener);
    }

    /** What the web service presents to clients; null if there is no usable certificate. */
    public WebSettings.@Nullable TlsIdentity identity() {
        ServerIdentity identity = active.current().identity();
        return identity == null ? null : identity.tls();
    }

    /** Why {@link #identity} is null, and what to do; otherwise null. */
    public @Nullable String obstacle() {
        State state = active.current();
        if (state.identity() != null) {
            return null;
        }
        String cause = state.defect() == null ? failure : state.defect();
        return cause == null
                ? "this node has no certificate yet: " + SET_UP
                : "this node has no usable certificate: " + cause;
    }

    /** The DNS names, wildcards and IP addresses of the certificate, in lower case. */
    public List<String> certifiedNames() {
        ServerIdentity identity = active.current().identity();
        return identity == null ? List.of() : X509.facts(identity.certificate()).names();
    }

    /** The SHA-256 fingerprint of the last certificate in the chain, which is normally the CA. */
    public String fingerprint() {
        ServerIdentity identity = active.current().identity();
        return identity == null ? "none" : X509.fingerprint(X509.der(identity.chain().getLast()));
    }

    /** Has the certificate checked soon, and renewed if necessary. Does not wait for that. */
    public void refresh() {
        wakeUps.release();
    }

    /**
     * Creates the cluster CA if there is none, and this node's certificate if it needs one. The
     * caller distributes the shared entries.
     */
    public void setUp(Reporter reporter) throws IOException, CommandFailed {
        requireAuthority();
        synchronized (issuing) {
            if (shared.get(CA_ENTRY) == null) {
                List<Path> _ = issue(null, false);
                reporter.step("Created the cluster CA");
            } else {
                renewIfDue(true);
            }
        }
        State state = active.reload();
        if (state.defect() != null) {
            throw new CommandFailed(Code.INVALID_CONFIGURATION, state.defect())
                    .advise(
                            "Correct the files, or replace them with: %s",
                            CertificateRules.REPLACE_OWN);
        }
        if (state.isOwn()) {
            reporter.step("Using your own certificate " + state.files().certificate());
        }
    }

    private void requireAuthority() throws CommandFailed {
        Cluster cluster = names.cluster().get();
        if (cluster != null) {
            cluster.requireFullAccess("issue certificates");
        }
    }

    /** Does {@code certificate renew}. */
    void renew(boolean replaceOwn, boolean newCa, Reporter reporter)
            throws IOException, CommandFailed {
        requireAuthority();
        synchronized (issuing) {
            State state = active.reload();
            if (state.isOwn() && !replaceOwn) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%s or its key was not issued by the cluster CA"
                                        .formatted(state.files().certificate()))
                        .advise(
                                "Copy the renewed files over them, or change to the cluster CA with: %s",
                                CertificateRules.REPLACE_OWN + (newCa ? " --new-ca" : ""));
            }
            if (shared.get(CA_ENTRY) != null && !newCa) {
                issue(authority(), replaceOwn).forEach(file -> reporter.step("Kept " + file));
                return;
            }
            issue(null, replaceOwn).forEach(file -> reporter.step("Kept " + file));
        }
        reporter.step("Created a new cluster CA: clients must trust " + names.home().authorities());
        shared.distribute(reporter);
    }

    private @Nullable CertifiedKey authority() throws IOException {
        String entry = shared.get(CA_ENTRY);
        try {
            return entry == null ? null : CertifiedKey.ofEntry(entry);
        } catch (IOException e) {
            throw new IOException(
                    "the cluster CA is damaged; replace it with " + CertificateRules.REPLACE_CA, e);
        }
    }

    private NameScope scope() {
        return CertifiedKey.scopeOf(Objects.requireNonNullElse(shared.get(CA_ENTRY), ""));
    }

    /** Returns the backups of the administrator's files. A null CA is created and shared. */
    private List<Path> issue(@Nullable CertifiedKey ca, boolean replaceOwn) throws IOException {
        NameScope scope = ca == null ? names.scope() : scope();
        List<String> hosts = names.withInterfaces(true).stream().filter(scope::permits).toList();
        Issuer.Issued issued = issuer.issue(ca, scope, hosts, clock.instant());
        if (ca == null) {
            shared.put(CA_ENTRY, issued.ca().entry(scope));
        }
        List<Path> backups = active.install(issued.ca().certificate(), issued.server(), replaceOwn);
        failure = null;
        return backups;
    }

    /**
     * @param interfaces whether the IPv4 addresses of the interfaces must be covered too
     */
    void renewIfDue(boolean interfaces) throws IOException {
        synchronized (issuing) {
            State state = active.reload();
            String own = names.ownIfRestricted();
            CertifiedKey ca =
                    state.isOwn() && names.restrictedNodes().isEmpty() ? null : authority();
            if (own != null) {
                install(restricted.find(own), state);
            } else if (ca != null) {
                restricted.issueIfDue(ca, scope(), clock.instant());
            }
            if (ca != null && !state.isOwn()) {
                List<String> wanted = interfaces ? names.withInterfaces(false) : names.configured();
                List<String> hosts = wanted.stream().filter(scope()::permits).toList();
                String reason = renewalReason(state, ca.certificate(), hosts);
                if (reason == null) {
                    active.trust(ca.certificate());
                } else {
                    List<Path> _ = issue(ca, false);
                    LOG.log(System.Logger.Level.INFO, "issued the web certificate: {0}", reason);
                    requireSuitable(ca.certificate(), hosts);
                }
            }
            failure = null;
        }
    }

    private void install(RestrictedCertificates.@Nullable Chain chain, State state)
            throws IOException {
        ServerIdentity identity = state.defect() == null ? state.identity() : null;
        if (chain != null
                && (identity == null
                        || !identity.certificate().equals(chain.server().certificate()))) {
            List<Path> _ = active.install(chain.ca(), chain.server(), false);
        }
    }

    /** Without this check, a name that cannot be certified would cause renewals without end. */
    private void requireSuitable(X509Certificate ca, List<String> hosts) throws IOException {
        State state = active.current();
        String reason = state.isOwn() ? null : renewalReason(state, ca, hosts);
        if (reason != null) {
            throw new IOException("the new certificate is unsuitable: " + reason);
        }
    }

    private @Nullable String renewalReason(State state, X509Certificate ca, List<String> hosts) {
        ServerIdentity identity = state.identity();
        if (identity == null || state.defect() != null) {
            return Objects.requireNonNullElse(state.defect(), "there was none");
        }
        if (!X509.isIssuer(ca, identity.certificate())) {
            return "the cluster CA has changed";
        }
        return CertificateRules.renewalReason(
                X509.facts(identity.certificate()), X509.facts(ca), hosts, clock.instant());
    }

    private void keepRenewing() throws InterruptedException {
        Deadline interfacesDue = Deadline.after(Duration.ZERO);
        while (!closed) {
            Duration pause = CHECK_INTERVAL;
            try {
                boolean interfaces = interfacesDue.hasPassed();
                renewIfDue(interfaces);
                if (interfaces) {
                    interfacesDue = Deadline.after(INTERFACE_INTERVAL);
                }
            } catch (IOException | RuntimeException e) {
                failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
                LOG.log(System.Logger.Level.WARNING, "cannot issue the web certificate: {0}", e);
                wakeUps.drainPermits(); // The attempt itself may have changed the files.
                pause = RETRY_INTERVAL;
            }
            boolean _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
            wakeUps.drainPermits();
        }
    }

    /** Also notices changed files, because the problem board polls it. */
    List<Problem> problems() {
        State state = active.reload();
        String cause = failure;
        if ((cause == null && !state.files().hasServerFiles()) || names.isPlainHttp()) {
            return List.of();
        }
        var problems = new ArrayList<Problem>();
        if (cause != null) {
            problems.add(CertificateRules.notIssued(cause));
        }
        Instant now = clock.instant();
        if (state.defect() != null) {
            problems.add(CertificateRules.unusable(state.defect()));
        } else if (state.identity() != null) {
            Problem dates = CertificateRules.problem(state.identity().facts(), now);
            if (dates != null) {
                problems.add(dates);
            }
            if (!state.isOwn() && shared.get(CA_ENTRY) != null) {
                var hosts = new ArrayList<>(names.published());
                names.restrictedNodes().forEach(node -> hosts.addAll(names.inCluster(node)));
                problems.addAll(CertificateRules.ofScope(scope(), hosts));
            }
        }
        return problems;
    }

    @Override
    public void close() {
        closed = true;
        wakeUps.release();
    }
}
