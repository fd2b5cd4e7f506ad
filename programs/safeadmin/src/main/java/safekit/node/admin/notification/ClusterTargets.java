package safekit.node.admin.notification;

import static safekit.core.diagnostics.notification.SharedTargets.ENABLED;
import static safekit.core.diagnostics.notification.SharedTargets.PASSPHRASE;
import static safekit.core.diagnostics.notification.SharedTargets.TARGET;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.DeliveryProblems;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Target;
import safekit.core.diagnostics.problem.Problem;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.home.Home;

/** The targets and the switch that all nodes share. */
record ClusterTargets(Home home, SharedEntries entries) {
    List<Target> all() throws IOException {
        var targets = new ArrayList<Target>();
        for (String json : values(TARGET)) {
            targets.add(Json.read(Target.class, json));
        }
        return targets;
    }

    private List<String> values(String prefix) throws IOException {
        return entries.all().entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Nullable Target find(String name) throws IOException {
        String json = entries.all().get(TARGET + name);
        return json == null ? null : Json.read(Target.class, json);
    }

    void put(Target target) throws IOException {
        entries.put(TARGET + target.name(), Json.write(target));
    }

    void remove(String name) throws IOException {
        entries.put(TARGET + name, null);
    }

    boolean isEnabled() throws IOException {
        return "on".equals(entries.all().get(ENABLED));
    }

    /** Like {@link #isEnabled}, but false while the entries are unreadable. */
    boolean seemsEnabled() {
        return "on".equals(entries.get(ENABLED));
    }

    /** Whether an administrator has disabled notifications, so that a new target leaves them so. */
    boolean isTurnedOff() throws IOException {
        return "off".equals(entries.all().get(ENABLED));
    }

    void enable() throws IOException {
        entries.put(ENABLED, "on");
    }

    /**
     * Writes nothing unless notifications are enabled: a first entry would start a lineage, which
     * can replace the web accounts of another node.
     */
    void disable() throws IOException {
        if (!isEnabled()) {
            Map<String, String> _ = entries.exchangeWithAll(); // This node may be out of date.
        }
        if (isEnabled()) {
            entries.put(ENABLED, "off");
        }
    }

    /** Disables notifications until the next target is added. */
    void reset() throws IOException {
        entries.put(ENABLED, null);
    }

    /** Encrypts a secret so that all nodes can decrypt it. An empty one stays empty. */
    String encrypt(String secret) throws IOException {
        if (secret.isEmpty()) {
            return "";
        }
        String encrypted = new Tools(home).encrypt(secret);
        Path own = home.var().resolve("crypto/root_passphrase");
        if (Files.exists(own)) {
            // Each node keeps its own, so that what safeenc has encrypted there stays readable.
            String passphrase = Files.readString(own).strip();
            if (!values(PASSPHRASE).contains(passphrase)) {
                entries.put(PASSPHRASE + UUID.randomUUID(), passphrase);
            }
        }
        return encrypted;
    }

    /** Stores the shared passphrases for safeenc. Returns whether they have changed. */
    boolean writePassphrases() throws IOException {
        List<String> shared = values(PASSPHRASE);
        Path file = home.var().resolve(Spool.PEER_PASSPHRASES);
        if (shared.isEmpty() || (Files.exists(file) && Files.readAllLines(file).equals(shared))) {
            return false;
        }
        String text = String.join("\n", shared) + "\n";
        DurableFile.writePrivately(file, text.getBytes(StandardCharsets.UTF_8));
        return true;
    }

    /** A notice for each target of this node that a target of the same name has replaced. */
    List<Problem> notices() throws IOException {
        var notices = new ArrayList<Problem>();
        for (SharedEntries.Backup backup : entries.backups()) {
            for (String name :
                    SharedTargets.replaced(
                            backup.former(), backup.current(), backup.savedMillis())) {
                notices.add(DeliveryProblems.replaced(name, backup.file().toString()));
            }
        }
        return notices;
    }
}
