package safekit.node.admin.web.account;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.web.InvalidLine;
import safekit.core.web.SharedState;
import safekit.core.web.UserFiles;
import safekit.core.web.WebConfig;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.store.Backups;
import safekit.node.admin.platform.store.EntryStore;

/**
 * Keeps httpd.conf, user.conf and group.conf in step with the shared entries. The store remembers
 * what the files last contained, which separates an edit by hand from a change of another node.
 * Callers hold the lock of the store.
 */
final class ConfFiles {
    private static final int MAX_BYTES = 256 * 1024;
    private static final String HTTPD = WebConfig.FILE_NAME;
    private static final List<String> NAMES =
            List.of(HTTPD, UserFiles.USER_FILE, UserFiles.GROUP_FILE);

    private final Path directory;
    private final EntryStore store;
    private @Nullable UserFiles parsed;

    ConfFiles(Path directory, EntryStore store) {
        this.directory = directory;
        this.store = store;
    }

    Path directory() {
        return directory;
    }

    List<Long> sizesAndTimes() {
        var values = new ArrayList<Long>();
        for (String name : NAMES) {
            File file = directory.resolve(name).toFile();
            values.add(file.length());
            values.add(file.lastModified());
        }
        return values;
    }

    /** The text of httpd.conf after any pending change was written; null if there is no file. */
    @Nullable String httpd() throws IOException {
        prepare();
        String text = read(HTTPD);
        String former = store.read().inFiles().get(HTTPD);
        String wanted = store.state().get(HTTPD);
        if (Objects.equals(former, wanted)) {
            return text;
        }
        if (!Objects.equals(text, former) && !Objects.equals(text, wanted)) {
            Backups.keep(directory.resolve(HTTPD));
        }
        write(HTTPD, text, wanted);
        store.written(inFilesWith(Set.of(HTTPD), store.state().values()));
        return wanted;
    }

    /** The users after any pending change was written. Broken files get no changes. */
    UserFiles users() throws IOException, InvalidLine {
        prepare();
        UserFiles files = readUsers();
        Map<String, String> former = userEntries(store.read().inFiles());
        Map<String, String> wanted = userEntries(store.state().values());
        Set<String> pending = SharedState.differences(former, wanted);
        if (pending.isEmpty()) {
            return files;
        }
        Set<String> overwritten = SharedState.differences(files.entries(), former);
        overwritten.retainAll(SharedState.differences(files.entries(), wanted));
        overwritten.retainAll(pending);
        UserFiles next = files.updated(former, wanted);
        if (!overwritten.isEmpty()) {
            keepIfChanged(UserFiles.USER_FILE, files.userText(), next.userText());
            keepIfChanged(UserFiles.GROUP_FILE, files.groupText(), next.groupText());
        }
        write(files, next);
        store.written(inFilesWith(pending, wanted));
        return next;
    }

    /** Turns an edit of httpd.conf into a shared entry. */
    void importHttpd() throws IOException, InvalidLine {
        String text = httpd();
        WebConfig _ = WebConfig.parse(text == null ? "" : text);
        Set<String> keys = Set.of(HTTPD);
        store.importEdits(keys, inFilesWith(keys, text == null ? Map.of() : Map.of(HTTPD, text)));
    }

    /** Turns the edits of user.conf and group.conf into shared entries. */
    UserFiles importUsers() throws IOException, InvalidLine {
        UserFiles files = users();
        Set<String> edited =
                SharedState.differences(userEntries(store.read().inFiles()), files.entries());
        store.importEdits(edited, inFilesWith(edited, files.entries()));
        return files;
    }

    /** Replaces httpd.conf by a text that was derived from it. */
    void changeHttpd(@Nullable String current, String next) throws IOException {
        Set<String> keys = Set.of(HTTPD);
        write(HTTPD, current, next);
        store.importEdits(keys, inFilesWith(keys, Map.of(HTTPD, next)));
    }

    /**
     * Starts from empty files if this node has given up its own lineage, or if all files are gone,
     * as after a reinstallation. Their absence must not remove the cluster's users and settings.
     */
    private void prepare() throws IOException {
        EntryStore.Stored stored = store.read();
        if (stored.replaceFiles()) {
            Map<String, String> wanted = stored.shared().values();
            var kept = new HashMap<String, String>();
            String text = read(HTTPD);
            if (text != null && text.equals(wanted.get(HTTPD))) {
                kept.put(HTTPD, text);
            } else {
                discard(HTTPD);
            }
            if (hasUsers(userEntries(wanted))) {
                kept.putAll(userEntries(wanted));
            } else {
                discard(UserFiles.USER_FILE);
                discard(UserFiles.GROUP_FILE);
            }
            store.written(kept);
        } else if (!stored.inFiles().isEmpty()
                && NAMES.stream().allMatch(name -> Files.notExists(directory.resolve(name)))) {
            store.written(Map.of());
        }
    }

    private boolean hasUsers(Map<String, String> entries) throws IOException {
        try {
            return readUsers().entries().equals(entries);
        } catch (InvalidLine broken) {
            return false;
        }
    }

    private void discard(String name) throws IOException {
        Backups.keep(directory.resolve(name));
        if (Files.deleteIfExists(directory.resolve(name))) {
            DurableFile.syncDirectory(directory);
        }
    }

    private UserFiles readUsers() throws IOException, InvalidLine {
        String users = read(UserFiles.USER_FILE);
        String groups = read(UserFiles.GROUP_FILE);
        if (parsed == null
                || !Objects.equals(users, parsed.userText())
                || !Objects.equals(groups, parsed.groupText())) {
            parsed = UserFiles.parse(users, groups);
        }
        return parsed;
    }

    private Map<String, String> inFilesWith(Set<String> keys, Map<String, String> values)
            throws IOException {
        var entries = new HashMap<>(store.read().inFiles());
        keys.forEach(key -> entries.compute(key, (_, _) -> values.get(key)));
        return entries;
    }

    private static Map<String, String> userEntries(Map<String, String> all) {
        var entries = new HashMap<>(all);
        entries.keySet().removeIf(key -> !UserFiles.owns(key));
        return entries;
    }

    private void keepIfChanged(String name, @Nullable String text, @Nullable String next)
            throws IOException {
        if (!Objects.equals(text, next)) {
            Backups.keep(directory.resolve(name));
        }
    }

    /** No user may be Admin for a moment because group.conf is missing. */
    private void write(UserFiles files, UserFiles next) throws IOException {
        if (next.groupText() != null) {
            write(UserFiles.GROUP_FILE, files.groupText(), next.groupText());
        }
        write(UserFiles.USER_FILE, files.userText(), next.userText());
        if (next.groupText() == null) {
            write(UserFiles.GROUP_FILE, files.groupText(), null);
        }
    }

    private void write(String name, @Nullable String current, @Nullable String next)
            throws IOException {
        if (Objects.equals(current, next)) {
            return;
        }
        if (next == null) {
            Files.deleteIfExists(directory.resolve(name));
            DurableFile.syncDirectory(directory);
        } else {
            DurableFile.writePrivately(
                    directory.resolve(name), next.getBytes(StandardCharsets.UTF_8));
        }
    }

    private @Nullable String read(String name) throws IOException {
        Path file = directory.resolve(name);
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("%s is larger than %d bytes".formatted(file, MAX_BYTES));
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (NoSuchFileException absent) {
            if (Files.isSymbolicLink(file)) {
                throw new IOException(file + " is a link to a file that does not exist", absent);
            }
            return null;
        }
    }
}
