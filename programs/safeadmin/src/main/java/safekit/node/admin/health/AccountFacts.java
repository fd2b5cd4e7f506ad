package safekit.node.admin.health;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import safekit.core.diagnostics.health.Fact;

/** Looks up users and groups with getent, which also asks directory services such as LDAP. */
final class AccountFacts {
    private static final int KEY_NOT_FOUND = 2;
    private static final String ID = "[0-9]{1,10}";

    private AccountFacts() {}

    /** The accounts with these names or ids, and the primary groups of the users. */
    static List<Fact> lookUp(Collection<String> users, Collection<String> groups)
            throws IOException {
        var facts = new ArrayList<Fact>();
        var groupKeys = new TreeSet<>(groups);
        for (String[] entry : entries("passwd", users)) {
            if (entry.length >= 7 && entry[2].matches(ID) && entry[3].matches(ID)) {
                long uid = Long.parseLong(entry[2]);
                long gid = Long.parseLong(entry[3]);
                facts.add(new Fact.Account(Fact.Kind.USER, entry[0], uid, gid, entry[5], entry[6]));
                groupKeys.add(entry[3]);
            }
        }
        for (String[] entry : entries("group", groupKeys)) {
            if (entry.length >= 3 && entry[2].matches(ID)) {
                long gid = Long.parseLong(entry[2]);
                facts.add(new Fact.Account(Fact.Kind.GROUP, entry[0], gid, 0, "", ""));
            }
        }
        return facts;
    }

    private static List<String[]> entries(String database, Collection<String> keys)
            throws IOException {
        if (keys.isEmpty()) {
            return List.of(); // Without keys, getent would list the whole database.
        }
        return SystemQuery.output(
                        KEY_NOT_FOUND, List.of("getent", "--", database), List.copyOf(keys))
                .lines()
                .map(line -> line.split(":", -1))
                .toList();
    }
}
