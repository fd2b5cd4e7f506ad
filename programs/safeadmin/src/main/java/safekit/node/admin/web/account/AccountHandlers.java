package safekit.node.admin.web.account;

import static safekit.api.catalog.AccountOperations.KEY_NAME;
import static safekit.api.catalog.AccountOperations.PASSWORD;
import static safekit.api.catalog.AccountOperations.ROLE;
import static safekit.api.catalog.AccountOperations.ROLE_OPTION;
import static safekit.api.catalog.AccountOperations.USER_NAME;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Comparison;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.account.ApiKeyList;
import safekit.api.account.NewApiKey;
import safekit.api.account.UserList;
import safekit.api.catalog.AccountOperations;
import safekit.api.catalog.CompareOperations;
import safekit.core.web.ExternalText;
import safekit.core.web.KeyLimits;
import safekit.core.web.SessionStamps;
import safekit.core.web.UserFiles.User;
import safekit.core.web.WebConfig;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.DateArgument;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;

/** The handlers of the {@code user} and {@code apikey} commands. */
public record AccountHandlers(Accounts accounts, SharedEntries entries) {
    private static final Pattern LIFETIME = Pattern.compile("([0-9]{1,5})([hd])");

    public void register(Handlers handlers) {
        handlers.addChange(AccountOperations.USER_ADD, this::add);
        handlers.add(CompareOperations.USER, this::compare);
        handlers.addChange(AccountOperations.USER_PASSWD, this::changePassword);
        handlers.addChange(AccountOperations.USER_ROLE, this::changeRole);
        handlers.addChange(AccountOperations.USER_REMOVE, this::remove);
        handlers.addChange(AccountOperations.USER_LOGOUT, this::logOut);
        handlers.add(AccountOperations.USER_LIST, _ -> listUsers());
        handlers.add(AccountOperations.KEY_CREATE, this::createKey);
        handlers.addChange(AccountOperations.KEY_PUSH, this::pushKey);
        handlers.add(AccountOperations.KEY_LIST, _ -> listKeys());
        handlers.addChange(AccountOperations.KEY_DELETE, this::deleteKey);
    }

    private void add(Call call) throws IOException, CommandFailed {
        String name = call.get(USER_NAME);
        var user = new User(call.get(ROLE_OPTION), Passwords.hash(call.get(PASSWORD)));
        WebConfig.Authentication method = accounts.config().authentication();
        accounts.changeUser(
                name,
                users -> {
                    User old = users.get(name);
                    if (old != null && !old.hash().isEmpty()) {
                        throw new CommandFailed(
                                        Code.CONFLICT, "the user " + name + " already exists")
                                .advise(
                                        "change it with %s or %s",
                                        "safekit user passwd " + name,
                                        "safekit user role " + name + " " + user.role());
                    }
                    return user;
                });
        call.step("Added the user %s with the role %s".formatted(name, user.role()));
        if (method != WebConfig.Authentication.FILE) {
            String edit =
                    switch (method) {
                        case LDAP -> "replace 'Define useldap' with 'Define usefile'";
                        case OPENID -> "replace 'Define useopenid' with 'Define usefile'";
                        default -> "add the line 'Define usefile'";
                    };
            call.warn(
                    "This password is not used until you %s in httpd.conf and run: safekit webserver restart"
                            .formatted(edit));
        }
        entries.distribute(call);
    }

    private Comparison compare(Call call) throws CommandFailed {
        User old = accounts.users().getOrDefault(call.get(USER_NAME), new User("", ""));
        String password = call.get(PASSWORD);
        boolean same = !old.hash().isEmpty() && Passwords.matches(password, old.hash());
        return Comparison.of(
                Map.of("role", old.role(), "password", old.hash()),
                Map.of(
                        "role",
                        call.get(ROLE_OPTION),
                        "password",
                        same ? old.hash() : Passwords.hash(password)),
                Set.of("password"));
    }

    private void changePassword(Call call) throws IOException, CommandFailed {
        String name = call.get(USER_NAME);
        String hash = Passwords.hash(call.get(PASSWORD));
        accounts.changeUser(name, users -> new User(existing(users, name).role(), hash));
        call.step("Changed the password of " + name);
        entries.distribute(call);
    }

    private void changeRole(Call call) throws IOException, CommandFailed {
        String name = call.get(USER_NAME);
        String role = call.get(ROLE);
        accounts.changeUser(
                name,
                users -> {
                    if (!role.equals(Role.ADMIN.title())) {
                        keepAnAdmin(users, name);
                    }
                    return new User(role, existing(users, name).hash());
                });
        call.step("%s has the role %s".formatted(name, role));
        entries.distribute(call);
    }

    private void remove(Call call) throws IOException, CommandFailed {
        String name = call.get(USER_NAME);
        accounts.changeUser(
                name,
                users -> {
                    keepAnAdmin(users, name);
                    return null;
                });
        call.step("Removed the user " + name);
        entries.distribute(call);
    }

    private void logOut(Call call) throws IOException, CommandFailed {
        String name = call.find(AccountOperations.SESSION_USER);
        if ((name != null) == call.has(AccountOperations.EVERYONE)) {
            throw CommandFailed.invalid("user logout needs either a name or --everyone");
        }
        if (name != null && !ExternalText.isUserName(name)) {
            throw CommandFailed.invalid("this is not a valid name for a user")
                    .advise(
                            "give the name without @web:ADDRESS; to revoke an API key, use %s",
                            "safekit apikey delete NAME");
        }
        entries.put(SessionStamps.logoutKey(name), UUID.randomUUID().toString());
        call.step("Ended any sessions of " + (name == null ? "all users" : name));
        entries.distribute(call);
    }

    /** Fails if the user is the only Admin with a password, or the only Admin at all. */
    private static void keepAnAdmin(Map<String, User> users, String name) throws CommandFailed {
        User leaving = existing(users, name);
        String admin = Role.ADMIN.title();
        long admins =
                users.values().stream()
                        .filter(user -> user.role().equals(admin))
                        .filter(user -> leaving.hash().isEmpty() || !user.hash().isEmpty())
                        .count();
        if (leaving.role().equals(admin) && admins == 1) {
            throw new CommandFailed(Code.CONFLICT, name + " is the last user with the role Admin")
                    .advise("first add another one with %s", "safekit user add NAME --role Admin");
        }
    }

    private static User existing(Map<String, User> users, String name) throws CommandFailed {
        User user = users.get(name);
        if (user == null) {
            throw new CommandFailed(Code.NOT_FOUND, "there is no user " + name)
                    .advise("%s shows the users", "safekit user list");
        }
        return user;
    }

    private UserList listUsers() throws CommandFailed {
        var users = new ArrayList<UserList.User>();
        for (var each : accounts.users().entrySet()) {
            Role role = Accounts.role(each.getValue().role());
            users.add(new UserList.User(each.getKey(), role, !each.getValue().hash().isEmpty()));
        }
        return new UserList(users);
    }

    private NewApiKey createKey(Call call) throws IOException, CommandFailed {
        String name = call.get(KEY_NAME);
        Role role = Role.valueOf(call.get(ROLE).toUpperCase(Locale.ROOT));
        var limits = new KeyLimits(expiry(call), scope(call, role));
        String token = accounts.change(() -> accounts.keys().create(name, role, limits));
        entries.distribute(call);
        return new NewApiKey(
                name, role, token, expiryText(limits), limits.modules(), call.warnings());
    }

    private static @Nullable Instant expiry(Call call) throws CommandFailed {
        String text = call.find(AccountOperations.EXPIRES);
        if (text == null) {
            return null;
        }
        Instant now = Instant.now();
        Matcher lifetime = LIFETIME.matcher(text);
        Instant expires;
        if (lifetime.matches()) {
            ChronoUnit unit = lifetime.group(2).equals("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS;
            expires = now.plus(Long.parseLong(lifetime.group(1)), unit);
        } else if (text.matches("[0-9]{4}-.*")) {
            expires =
                    Instant.EPOCH.plus(
                            DateArgument.lastMicros(text, ZoneId.systemDefault()),
                            ChronoUnit.MICROS);
        } else {
            throw CommandFailed.invalid("'%s' is neither a lifetime nor a date".formatted(text))
                    .advise("give hours or days, such as 12h or 90d, or a date such as 2027-06-30");
        }
        if (!expires.isAfter(now)) {
            throw CommandFailed.invalid("the expiry %s is not in the future".formatted(text));
        }
        return expires.truncatedTo(ChronoUnit.SECONDS);
    }

    private static List<String> scope(Call call, Role role) throws CommandFailed {
        List<String> modules = call.find(AccountOperations.KEY_MODULES);
        if (modules == null) {
            return List.of();
        }
        // An unset variable in a script must not produce a key for all modules.
        if (modules.isEmpty()) {
            throw CommandFailed.invalid("the list of modules is empty")
                    .advise(
                            "name a module, or leave the option out for a key that covers all modules");
        }
        if (role == Role.ADMIN) {
            throw CommandFailed.invalid("an Admin key cannot be limited to modules")
                    .because("it can change scripts, which run as root")
                    .advise("use the role Control or Monitor");
        }
        for (String module : modules) {
            String _ = Modules.valid(module);
        }
        return modules;
    }

    private static @Nullable String expiryText(KeyLimits limits) {
        return limits.expires() == null ? null : limits.expires().toString();
    }

    private void pushKey(Call call) throws IOException, CommandFailed {
        String name = call.get(KEY_NAME);
        accounts.keys().require(name);
        entries.distribute(call);
    }

    private ApiKeyList listKeys() throws IOException {
        return new ApiKeyList(accounts.keys().all().stream().map(AccountHandlers::listed).toList());
    }

    private static ApiKeyList.Key listed(ApiKeys.Key key) {
        KeyLimits limits = key.limits();
        return new ApiKeyList.Key(
                key.name(),
                key.role(),
                key.created(),
                expiryText(limits),
                limits.isExpired(Instant.now()),
                limits.modules());
    }

    private void deleteKey(Call call) throws IOException, CommandFailed {
        String name = call.get(KEY_NAME);
        accounts.change(() -> {
            accounts.keys().delete(name);
            return true;
        });
        call.step("Deleted the API key " + name);
        entries.distribute(call);
    }
}
