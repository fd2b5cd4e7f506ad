package safekit.node.admin.web.account;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;

/** The API keys, each a shared entry with the SHA-256 hash of its token. Thread-safe. */
final class ApiKeys {
    private static final String PREFIX = "apikey/";
    private static final int TOKEN_BYTES = 32;

    private final EntryStore store;

    record Key(String name, Role role, String hash, String created) {}

    ApiKeys(EntryStore store) {
        this.store = store;
    }

    List<Key> all() throws IOException {
        var keys = new ArrayList<Key>();
        for (Map.Entry<String, String> each : store.state().values().entrySet()) {
            String[] fields = each.getValue().split(" ", -1);
            Role role = Accounts.role(fields[0]);
            if (each.getKey().startsWith(PREFIX) && role != null && fields.length >= 3) {
                String name = each.getKey().substring(PREFIX.length());
                keys.add(new Key(name, role, fields[1], fields[2]));
            }
        }
        return keys;
    }

    @Nullable Account find(String token) throws IOException {
        byte[] hash = sha256(token).getBytes(StandardCharsets.US_ASCII);
        for (Key key : all()) {
            if (MessageDigest.isEqual(hash, key.hash().getBytes(StandardCharsets.US_ASCII))) {
                return new Account(key.name(), key.role());
            }
        }
        return null;
    }

    /** Returns the token of the new key. */
    String create(String name, Role role) throws IOException, CommandFailed {
        Accounts.checkName("an API key", name);
        if (name.equalsIgnoreCase("push")) {
            throw new CommandFailed(Code.INVALID_ARGUMENT, "an API key cannot be named push")
                    .because("the REST API uses that word in its paths");
        }
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        String token = "sk_" + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        String created = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        String value = String.join(" ", role.title(), sha256(token), created);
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

    static String sha256(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
