package safekit.node.admin.web.account;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.web.DefineLines;
import safekit.core.web.InvalidLine;
import safekit.core.web.SessionStamps;
import safekit.core.web.SharedState;
import safekit.core.web.UserFiles;
import safekit.core.web.UserFiles.User;
import safekit.core.web.WebConfig;
import safekit.node.admin.platform.store.Backups;
import safekit.node.admin.platform.store.EntryStore;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/**
 * The users, API keys and settings of the web service on this node. Each call reads the files, so
 * an edit takes effect at once, and fails if a file that it needs is broken. Changes reach the
 * other nodes through {@link SharedEntries}. Thread-safe.
 */
public final class Accounts {
    private static final System.Logger LOG = System.getLogger(Accounts.class.getName());
    private static final String RESTART = "safekit webserver restart";

    private final SharedEntries entries;
    private final EntryStore store;
    private final ConfFiles files;
    private final ApiKeys keys;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** What the listeners were last told about. */
    private final AtomicReference<List<?>> announced = new AtomicReference<>(List.of());

    public Accounts(Home home, SharedEntries entries) {
        this.entries = entries;
        store = entries.store();
        files = new ConfFiles(home.safe().resolve("web/conf"), store);
        keys = new ApiKeys(store);
        entries.addListener(this::refresh);
        for (String prefix : List.of("group.conf", "apikey/", "logout")) {
            entries.shareWithRestricted(prefix, RestrictedShare.READ_ONLY);
        }
        for (String prefix : List.of("user/", WebConfig.FILE_NAME)) {
            entries.shareWithRestricted(prefix, new RestrictedAccounts(entries));
        }
    }

    /** Fails on a node that does not get the secrets with which a login is checked. */
    public void requireLogins() throws CommandFailed {
        String own = entries.ownNodeIfRestricted();
        if (own != null && !locked(() -> new RestrictedAccounts(entries).hasReplica(own))) {
            throw new CommandFailed(Code.FORBIDDEN, own + " accepts no logins")
                    .because("it is a restricted node without a replica")
                    .advise(
                            "log in on another node, or run there: %s",
                            "safekit cluster trust " + own);
        }
    }

    /** Begins to watch the files for edits, and to report those that are broken. */
    public void start(ProblemBoard board) {
        board.addSource("the web accounts", this::problems);
    }

    /** Adds what is run, without a lock, after users, API keys or settings have changed. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public WebConfig config() throws CommandFailed {
        return locked(() -> WebConfig.parse(Objects.requireNonNullElse(files.httpd(), "")));
    }

    /** A cheap value that changes with the shared entries, and with the size or time of a file. */
    public Object version() throws CommandFailed {
        return locked(() -> List.of(store.read(), files.sizesAndTimes()));
    }

    /** Whether a way to log in is configured: a user of user.conf, or another method. */
    public boolean isSetUp() throws CommandFailed {
        return config().authentication() != WebConfig.Authentication.FILE
                || users().values().stream().anyMatch(user -> !user.hash().isEmpty());
    }

    /** The user of user.conf with this password; null if there is none or it is in no group. */
    public @Nullable Account byPassword(String user, String password) throws CommandFailed {
        Map<String, User> users = users();
        User found = users.get(user);
        if (found != null && !found.hash().isEmpty()) {
            return Passwords.matches(password, found.hash()) ? account(user, found) : null;
        }
        // Verify some user's hash, so that the time does not reveal which names exist.
        List<String> hashes =
                users.values().stream().map(User::hash).filter(hash -> !hash.isEmpty()).toList();
        if (!hashes.isEmpty()) {
            String decoy = hashes.get(Math.floorMod(user.hashCode(), hashes.size()));
            boolean _ = Passwords.matches(password, decoy);
        }
        return null;
    }

    /** The API key with this token. The account's user is the name of the key. */
    public @Nullable Account byApiKey(String token) throws CommandFailed {
        return locked(() -> keys.find(token));
    }

    /** A user of user.conf with the current role; null if there is none or it is in no group. */
    public @Nullable Account byName(String user) throws CommandFailed {
        User found = users().get(user);
        return found == null || found.hash().isEmpty() ? null : account(user, found);
    }

    /** The facts whose change ends a session that this user has opened with these settings. */
    public List<String> sessionStamp(String user, WebConfig config) throws CommandFailed {
        var facts =
                new ArrayList<>(
                        locked(() -> SessionStamps.of(user, config, store.state().values())));
        if (config.authentication() == WebConfig.Authentication.FILE) {
            facts.add(passwordStamp(user));
        } else if (config.authentication() == WebConfig.Authentication.OPENID
                && !config.hasRoleClaims()) {
            facts.add(hasGroupFile() ? String.valueOf(roleFromGroupFile(user)) : "");
        }
        return facts;
    }

    /** A text that changes with the user's password; empty for an unknown user. */
    String passwordStamp(String user) throws CommandFailed {
        User found = users().get(user);
        return found == null || found.hash().isEmpty() ? "" : Tokens.hash(found.hash());
    }

    /** The role that group.conf gives this name; null if it gives none or does not exist. */
    public @Nullable Role roleFromGroupFile(String user) throws CommandFailed {
        UserFiles current = locked(files::users);
        User found = current.users().get(user);
        return found == null || current.groupText() == null ? null : role(found.role());
    }

    public boolean hasGroupFile() throws CommandFailed {
        return locked(files::users).groupText() != null;
    }

    /** Creates a user, or replaces its password and role. */
    public void setPassword(String user, String password, Role role) throws CommandFailed {
        var changed = new User(role.title(), Passwords.hash(password));
        changeUser(user, _ -> changed);
    }

    /**
     * Sets a definition in httpd.conf, unless the file would then be invalid.
     *
     * @param value empty for a definition without a value; null removes the definition
     */
    public void define(String name, @Nullable String value) throws CommandFailed {
        change(() -> {
            String current = files.httpd();
            String text = current == null ? DefineLines.DEFAULT_FILE : current;
            files.changeHttpd(current, withDefine(text, name, value));
            return true;
        });
    }

    private String withDefine(String text, String name, @Nullable String value)
            throws InvalidLine, CommandFailed {
        try {
            String next = DefineLines.with(text, name, value);
            WebConfig _ = WebConfig.parse(next);
            return next;
        } catch (InvalidLine e) {
            // An error that the file already has is reported with its own line.
            WebConfig _ = WebConfig.parse(text);
            Path file = files.directory().resolve(WebConfig.FILE_NAME);
            throw new CommandFailed(
                            Code.CONFLICT, "%s cannot be changed in %s".formatted(name, file))
                    .because(String.valueOf(e.getMessage()));
        }
    }

    /** Makes the edits of the three files shared entries. Fails if one of the files is broken. */
    public void reload() throws CommandFailed {
        change(() -> {
            UserFiles _ = files.users();
            files.importHttpd();
            return files.importUsers();
        });
    }

    /** All names of user.conf and group.conf. */
    Map<String, User> users() throws CommandFailed {
        return locked(files::users).users();
    }

    ApiKeys keys() {
        return keys;
    }

    /** Decides what becomes of a user. */
    interface UserChange {
        /** Returns null to remove the user. */
        @Nullable User apply(Map<String, User> users) throws CommandFailed;
    }

    void changeUser(String name, UserChange decision) throws CommandFailed {
        change(() -> {
            UserFiles current = files.importUsers();
            User user = decision.apply(current.users());
            if (!current.users().containsKey(name)) {
                checkName("a user", name);
            }
            var wanted = new TreeMap<>(current.entries());
            wanted.compute(UserFiles.key(name), (_, _) -> user == null ? null : user.encode());
            Map<String, String> next = current.updated(current.entries(), wanted).entries();
            store.put(SharedState.differences(current.entries(), next), next);
            return files.users();
        });
    }

    /** Work on the files and the store. */
    interface Work<T extends @Nullable Object> {
        T run() throws IOException, InvalidLine, CommandFailed;
    }

    /** Makes a change, and also shares the edits of the files that are not broken. */
    <T> T change(Work<T> work) throws CommandFailed {
        try {
            return locked(() -> {
                T result = work.run();
                importValidEdits();
                return result;
            });
        } finally {
            entries.changed();
        }
    }

    private void importValidEdits() {
        try {
            files.importHttpd();
        } catch (IOException | InvalidLine e) {
            LOG.log(System.Logger.Level.WARNING, "httpd.conf is not shared: {0}", e.getMessage());
        }
        try {
            UserFiles _ = files.importUsers();
        } catch (IOException | InvalidLine e) {
            LOG.log(System.Logger.Level.WARNING, "the users are not shared: {0}", e.getMessage());
        }
    }

    private <T extends @Nullable Object> T locked(Work<T> work) throws CommandFailed {
        try {
            synchronized (store) {
                return work.run();
            }
        } catch (InvalidLine e) {
            throw new CommandFailed(
                            Code.INVALID_CONFIGURATION,
                            files.directory().resolve(e.file()) + ", line " + e.line())
                    .because(String.valueOf(e.getMessage()))
                    .advise("fix the file and run %s", RESTART);
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, "the web accounts are not available")
                    .because(e instanceof FileSystemException ? e.toString() : "" + e.getMessage());
        }
    }

    /** Writes pending changes to the files, and tells the listeners if anything has changed. */
    private void refresh() {
        List<?> now =
                Arrays.asList(
                        contentOrError(files::httpd),
                        contentOrError(() -> files.users().entries()),
                        contentOrError(keys::all));
        if (!now.equals(announced.getAndSet(now))) {
            listeners.forEach(Runnable::run);
        }
    }

    private @Nullable Object contentOrError(Work<@Nullable Object> content) {
        try {
            return locked(content);
        } catch (CommandFailed broken) {
            return broken.problem();
        }
    }

    List<Problem> problems() throws IOException {
        refresh();
        var problems = new ArrayList<Problem>();
        for (Work<?> check : List.<Work<?>>of(this::config, this::users)) {
            try {
                Object _ = locked(check);
            } catch (CommandFailed broken) {
                String error = broken.problem().message() + ": " + broken.problem().cause();
                problems.add(
                        ProblemCode.WEB_FILE_INVALID
                                .here()
                                .with("error", error)
                                .fixedBy(Fix.run(RESTART).when("when.corrected")));
            }
        }
        for (Path backup : Backups.in(files.directory())) {
            problems.add(
                    ProblemCode.WEB_SETTINGS_REPLACED
                            .here()
                            .about(backup)
                            .fixedBy(Fix.run("rm " + backup).when("when.unneeded")));
        }
        return problems.stream().distinct().toList();
    }

    private static @Nullable Account account(String name, User user) {
        Role role = role(user.role());
        return role == null ? null : new Account(name, role);
    }

    static @Nullable Role role(String title) {
        for (Role role : Role.values()) {
            if (role.title().equals(title)) {
                return role;
            }
        }
        return null;
    }

    static void checkName(String kind, String name) throws CommandFailed {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
            throw CommandFailed.invalid("this is not a valid name for " + kind)
                    .advise(
                            "use up to 64 letters, digits and the characters . _ @ -, beginning with a letter or a digit");
        }
    }
}
