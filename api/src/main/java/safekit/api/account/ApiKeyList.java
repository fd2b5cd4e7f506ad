package safekit.api.account;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.api.Role;

/** The API keys, in the order of their names. */
public record ApiKeyList(List<Key> keys) implements Result {
    private static final String ROW = "%-24s  %-7s  %s";

    /**
     * @param created an ISO 8601 time
     */
    public record Key(String name, Role role, String created) {}

    @Override
    public void print(Printer out) {
        out.line(ROW.formatted("Name", "Role", "Created"));
        for (Key key : keys) {
            out.line(ROW.formatted(key.name(), key.role().title(), key.created()));
        }
    }
}
