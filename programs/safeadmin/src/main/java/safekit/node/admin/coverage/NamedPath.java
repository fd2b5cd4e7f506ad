package safekit.node.admin.coverage;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import safekit.node.admin.platform.module.PathAccount;

/**
 * A path that an application may use.
 *
 * @param accounts those other than root that have had a say in it, and so must be able to read it
 * @param withheld whether one of their links has led to something that is not their own
 */
record NamedPath(String path, Set<PathAccount> accounts, boolean withheld) {
    static NamedPath byRoot(String path) {
        return new NamedPath(path, Set.of(), false);
    }

    NamedPath leadingTo(String other) {
        return new NamedPath(other, accounts, withheld);
    }

    NamedPath chosenBy(Collection<PathAccount> more) {
        var all = new HashSet<>(accounts);
        all.addAll(more);
        return new NamedPath(path, all, withheld);
    }

    NamedPath leadingTo(PathAccount.Target target) {
        return new NamedPath(target.path().toString(), accounts, withheld || !target.isTrusted())
                .chosenBy(target.intruders());
    }
}
