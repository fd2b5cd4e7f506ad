package safekit.node.admin.backup;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.backup.BackupDrill;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupProgress;
import safekit.core.replication.backup.RepositoryState;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.bucket.BucketAccess;

/** The settings and the progress of scheduled backups, among the entries that all nodes share. */
record BackupStore(SharedEntries entries) {
    /**
     * @param access {@link BucketAccess#DEFAULTS} unless the repository is in a bucket
     */
    public record Settings(BackupPlan plan, String password, BucketAccess access) {
        /** The command that asks for the credentials, and keeps the other settings. */
        String command(String module) {
            return "safekit backup set %s -m %s"
                    .formatted(CommandText.shellWord(plan.repository()), module);
        }

        /** Hides the password. */
        @Override
        public String toString() {
            return plan.toString();
        }
    }

    /**
     * The modules that have scheduled backups; none while the entries are unreadable, which status
     * reports.
     */
    List<String> modules() throws IOException {
        return !entries.isReadable()
                ? List.of()
                : entries.all().keySet().stream()
                        .filter(key ->
                                key.startsWith(SharedTargets.BACKUP) && key.endsWith("/settings"))
                        .map(key -> key.split("/", -1)[1])
                        .toList();
    }

    @Nullable Settings find(String module) throws IOException {
        String json = entries.get(key(module, "settings"));
        return json == null ? null : Json.read(Settings.class, json);
    }

    Settings required(String module) throws IOException, CommandFailed {
        Settings settings = find(module);
        if (settings == null) {
            throw new CommandFailed(Code.NOT_FOUND, module + " has no backup repository")
                    .advise("see %s", "safekit help backup set");
        }
        return settings;
    }

    /**
     * @param settings null ends the module's backups
     */
    void put(String module, @Nullable Settings settings) throws IOException {
        entries.put(key(module, "settings"), settings == null ? null : Json.write(settings));
    }

    BackupProgress progress(String module) throws IOException {
        String json = entries.get(key(module, "progress"));
        return json == null ? BackupProgress.setUpAt(0) : Json.read(BackupProgress.class, json);
    }

    void record(String module, BackupProgress progress) throws IOException {
        entries.put(key(module, "progress"), Json.write(progress));
    }

    RepositoryState repositoryState(String module) throws IOException {
        String json = entries.get(key(module, "repository"));
        return json == null ? RepositoryState.UNVERIFIED : Json.read(RepositoryState.class, json);
    }

    void record(String module, RepositoryState state) throws IOException {
        entries.put(key(module, "repository"), Json.write(state));
    }

    @Nullable BackupDrill drill(String module) throws IOException {
        String json = entries.get(key(module, "drill"));
        return json == null ? null : Json.read(BackupDrill.class, json);
    }

    void record(String module, BackupDrill drill) throws IOException {
        entries.put(key(module, "drill"), Json.write(drill));
    }

    private static String key(String module, String name) {
        return SharedTargets.BACKUP + module + "/" + name;
    }
}
