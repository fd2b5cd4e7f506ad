package safekit.node.admin.web.account;

import static safekit.api.catalog.AccountOperations.KEY_NAME;
import static safekit.api.catalog.AccountOperations.PASSWORD;
import static safekit.api.catalog.AccountOperations.ROLE;
import static safekit.api.catalog.AccountOperations.ROLE_OPTION;
import static safekit.api.catalog.AccountOperations.USER_NAME;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.account.ApiKeyList;
import safekit.api.account.NewApiKey;
import safekit.api.account.UserList;
import safekit.api.catalog.AccountOperations;
import safekit.core.web.UserFiles.User;
import safekit.core.web.WebConfig;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;

/** The handlers of the {@code user} and {@code apikey} commands. */
public final class AccountHandlers {
    private final Accounts accounts;
    private final SharedEntries entries;

    public AccountHandlers(Accounts accounts, SharedEntries entries) {
        this.accounts = accounts;
        this.entries = entries;
    }

    public void register(Handlers handlers) {
        handlers.addAction(AccountOperations.USER_ADD, this::add);
        handlers.addAction(AccountOperations.USER_PASSWD, this::changePassword);
        handlers.addAction(AccountOperations.USER_ROLE, this::changeRole);
        handlers.addAction(AccountOperations.USER_REMOVE, this::remove);
        handlers.add(AccountOperations.USER_LIST, _ -> listUsers());
        handlers.add(AccountOperations.KEY_CREATE, this::createKey);
        handlers.addAction(AccountOperations.KEY_PUSH, this::pushKey);
        handlers.add(AccountOperations.KEY_LIST, _ -> listKeys());
        handlers.addAction(AccountOperations.KEY_DELETE, this::deleteKey);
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
        accounts.users()
                .forEach(
                        (name, user) ->
                                users.add(
                                        new UserList.User(
                                                name,
                                                Accounts.role(user.role()),
                                                !user.hash().isEmpty())));
        return new UserList(users);
    }

    private NewApiKey createKey(Call call) throws IOException, CommandFailed {
        String name = call.get(KEY_NAME);
        Role role = Role.valueOf(call.get(ROLE).toUpperCase(Locale.ROOT));
        String token = accounts.change(() -> accounts.keys().create(name, role));
        entries.distribute(call);
        return new NewApiKey(name, role, token);
    }

    private void pushKey(Call call) throws IOException, CommandFailed {
        accounts.keys().require(call.get(KEY_NAME));
        entries.distribute(call);
    }

    private ApiKeyList listKeys() throws IOException {
        return new ApiKeyList(
                accounts.keys().all().stream()
                        .map(key -> new ApiKeyList.Key(key.name(), key.role(), key.created()))
                        .toList());
    }

    private void deleteKey(Call call) throws IOException, CommandFailed {
        String name = call.get(KEY_NAME);
        accounts.change(
                () -> {
                    accounts.keys().delete(name);
                    return true;
                });
        call.step("Deleted the API key " + name);
        entries.distribute(call);
    }
}
