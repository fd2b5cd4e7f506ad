package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import safekit.node.home.Home;

/** The certificate files as they were last read, and the identity that is served. Thread-safe. */
final class ActiveCertificate {
    private final Home home;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable State state;

    /**
     * @param identity the last usable one: clients are still served while an administrator has
     *     copied only one of two files
     * @param defect why the files are unusable; null if they are usable or absent
     */
    record State(
            CertificateFiles files,
            boolean isOwn,
            @Nullable ServerIdentity identity,
            @Nullable String defect) {}

    ActiveCertificate(Home home) {
        this.home = home;
    }

    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /** Reads the files only if that has never been done. */
    State current() {
        State known = state;
        return known == null ? read() : known;
    }

    /** Reads the files, and calls the listeners if they have changed. */
    State reload() {
        State before = state;
        State after = read();
        if (before != null && !before.files().equals(after.files())) {
            listeners.forEach(Runnable::run);
        }
        return after;
    }

    private synchronized State read() {
        State before = state;
        CertificateFiles files = CertificateFiles.read(home);
        if (before != null && before.files().equals(files)) {
            return before;
        }
        State after;
        try {
            ServerIdentity identity = files.hasServerFiles() ? ServerIdentity.of(files) : null;
            after = new State(files, files.isOwn(), identity, null);
        } catch (UnusableCertificate e) {
            ServerIdentity last = before == null ? null : before.identity();
            after = new State(files, files.isOwn(), last, e.reason());
        }
        state = after;
        return after;
    }

    /**
     * Makes sure that cacert.crt contains the cluster CA, unless the administrator's files are
     * used.
     */
    synchronized void trust(X509Certificate ca) throws IOException {
        CertificateFiles files = CertificateFiles.read(home);
        if (!files.isOwn()) {
            files.trust(ca);
        }
    }

    /**
     * Writes a new certificate. The files are read again first, because the administrator may have
     * installed a certificate while this one was being issued.
     *
     * @param replaceOwn whether the administrator's files make way
     * @return their backups
     */
    List<Path> install(X509Certificate ca, CertifiedKey server, boolean replaceOwn)
            throws IOException {
        List<Path> backups = List.of();
        synchronized (this) {
            CertificateFiles files = CertificateFiles.read(home);
            boolean own = files.isOwn();
            if (!own || replaceOwn) {
                files.trust(ca);
                backups = own ? files.moveToBackup() : backups;
                files.write(server);
            }
        }
        State _ = reload();
        return backups;
    }
}
