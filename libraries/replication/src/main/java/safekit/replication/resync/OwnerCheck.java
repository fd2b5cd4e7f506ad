package safekit.replication.resync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.Accounts;
import safekit.replication.settings.Report;
import safekit.replication.tree.TreeAccess;

/**
 * Checks whether users and groups have the same ids on both nodes. Files are replicated with
 * numeric owners. If PostgreSQL, for example, has another uid on the secondary, it cannot read its
 * data after a failover.
 */
public final class OwnerCheck {
    /** This many names are examined in each replicated directory. */
    private static final int SAMPLE_SIZE = 20;

    private OwnerCheck() {}

    /**
     * Sends the secondary the owners, on a separate thread. This may ask a directory service, and a
     * resync must neither wait for that nor fail because of it.
     */
    static void sendAsync(TreeAccess tree, Consumer<Signal.Owner> receiver, Report report) {
        Threads.start(
                "replication owners",
                () -> {
                    try {
                        of(tree).forEach(receiver);
                    } catch (IOException failed) {
                        report.note("owners are not compared: " + failed.getMessage());
                    }
                });
    }

    /**
     * The owners of the replicated directories and of the files directly in them. Numbers without a
     * name are left out.
     */
    private static Set<Signal.Owner> of(TreeAccess tree) throws IOException {
        var owners = new LinkedHashSet<Signal.Owner>();
        for (int directory = 0; directory < tree.directories(); directory++) {
            FileId root = FileId.root(directory);
            add(tree.stat(root), owners);
            for (Name name : sampleNames(tree, root)) {
                tree.lookup(root, name).ifPresent(node -> add(node, owners));
            }
        }
        owners.removeIf(owner -> owner.name().isEmpty());
        return owners;
    }

    /**
     * A sample of a directory's names, unsorted, because sorting would read the whole directory.
     */
    private static List<Name> sampleNames(TreeAccess tree, FileId directory) throws IOException {
        var names = new ArrayList<Name>();
        tree.visit(directory, _ -> true, name -> names.add(name) && names.size() < SAMPLE_SIZE);
        return names;
    }

    private static void add(TreeAccess.Node node, Set<Signal.Owner> to) {
        int user = node.attributes().uid();
        int group = node.attributes().gid();
        to.add(new Signal.Owner(false, user, Accounts.user(user)));
        to.add(new Signal.Owner(true, group, Accounts.group(group)));
    }

    /** Reports if this uid or gid has another name on this node, or none. */
    public static void compare(Signal.Owner owner, Report report) {
        int number = owner.number();
        String here = owner.group() ? Accounts.group(number) : Accounts.user(number);
        if (!here.equals(owner.name())) {
            report.otherOwner(owner, here.isEmpty() ? "nobody" : here);
        }
    }
}
