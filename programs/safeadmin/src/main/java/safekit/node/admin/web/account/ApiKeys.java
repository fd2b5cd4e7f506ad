package safekit.node.admin.web.account;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.core.web.KeyLimits;
import safekit.node.admin.platform.store.EntryStore;

/** The API keys, each a shared entry with the SHA-256 hash of its token. Thread-safe. */
record ApiKeys(EntryStore store) {
    private static final String PREFIX = "apikey/";

    /** Begins the entry of a key with limits. */
    private static final String LIMITED = "limited ";

    private static final String NO_LIMIT = "*";

    record Key(String name, Role role, String hash, String created, KeyLimits limits) {
        String encode() {
            String plain = String.join(" ", role.title(), hash, created);
            if (limits.equals(KeyLimits.NONE)) {
                return plain;
            }
            String modules =
                    limits.modules().isEmpty() ? NO_LIMIT : String.join(",", limits.modules());
            return LIMITED
                    + String.join(
                            " ", plain, Objects.toString(limits.expires(), NO_LIMIT), modules);
        }
    }

    List<Key> all() throws IOException {
        var keys = new ArrayList<Key>();
        for (Map.Entry<String, String> each : store.state().values().entrySet()) {
            Key key =
                    each.getKey().startsWith(PREFIX)
                            ? decode(each.getKey().substring(PREFIX.length()), each.getValue())
                            : null;
            if (key != null) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Null for an entry of a later version, which may have limits that this one cannot enforce. */
    private static @Nullable Key decode(String name, String value) {
        boolean isLimited = value.startsWith(LIMITED);
        String[] fields = value.substring(isLimited ? LIMITED.length() : 0).split(" ", -1);
        Role role = Accounts.role(fields[0]);
        if (role == null || fields.length != (isLimited ? 5 : 3)) {
            return null;
        }
        KeyLimits limits = isLimited ? decodeLimits(fields[3], fields[4]) : KeyLimits.NONE;
        return limits == null ? null : new Key(name, role, fields[1], fields[2], limits);
    }

    private static @Nullable KeyLimits decodeLimits(String expires, String modules) {
        try {
            return new KeyLimits(
                    expires.equals(NO_LIMIT) ? null : Instant.parse(expires),
                    modules.equals(NO_LIMIT) ? List.of() : List.of(modules.split(",", -1)));
        } catch (DateTimeParseException _) {
            return null;
        }
    }

    @Nullable Account find(String token) throws IOException {
        byte[] hash = Tokens.hash(token).getBytes(StandardCharsets.US_ASCII);
        for (Key key : all()) {
            if (MessageDigest.isEqual(hash, key.hash().getBytes(StandardCharsets.US_ASCII))) {
                return new Account(key.name(), key.role(), key.limits());
            }
        }
        return null;
    }

    /** Returns the token of the new key. */
    String create(String name, Role role, KeyLimits limits) throws IOException, CommandFailed {
        Accounts.checkName("an API key", name);
        if (name.equalsIgnoreCase("push")) {
            throw CommandFailed.invalid("an API key cannot be named push")
                    .because("the REST API uses that word in its paths");
        }
        String token = "sk_" + Tokens.random();
        String created = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        String value = new Key(name, role, Tokens.hash(token), created, limits).encode();
        synchronized (store) {
            if (store.state().get(PREFIX + name) != null) {
                throw new CommandFailed(Code.CONFLICT, "the API key " + name + " already exists")
                        .advise("to replace it, first run %s", "safekit apikey delete " + name);
            }
            store.put(List.of(PREFIX + name), Map.of(PREFIX + name, value));
        }
        return token;
    }

    void require(String name) throws IOException, CommandFailed {
        if (store.state().get(PREFIX + name) == null) {
            throw new CommandFailed(Code.NOT_FOUND, "there is no API key " + name)
                    .advise("%s shows the keys", "safekit apikey list");
        }
    }

    void delete(String name) throws IOException, CommandFailed {
        require(name);
        store.put(List.of(PREFIX + name), Map.of());
    }
}
