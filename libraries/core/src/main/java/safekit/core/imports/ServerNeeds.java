package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What a server needs of its node's kernel: privileges, and settings. */
record ServerNeeds(ServerFacts facts, ServerFiles files) {
    /** A container has its own. */
    private static final Pattern OF_IPC =
            Pattern.compile("kernel\\.(shm(all|max|mni)|sem|msg(max|mnb|mni))|fs\\.mqueue\\..*");

    /** The node's. A higher value only allows more of a resource, or protects more. */
    private static final Pattern RAISED =
            Pattern.compile(
                    "vm\\.max_map_count|fs\\.(inotify\\..*|file-max|nr_open|aio-max-nr|protected_.*)"
                            + "|kernel\\.(pid_max|threads-max|kptr_restrict|dmesg_restrict|yama\\.ptrace_scope)"
                            + "|net\\.(core\\.([rw]mem_max|netdev_max_backlog)|netfilter\\.nf_conntrack_max)");

    private static final Pattern GLOBAL_NET =
            Pattern.compile(
                    "net\\.(core\\.(?!somaxconn).*|ipv4\\.(tcp_mem|udp_mem|tcp_max_orphans)|bridge\\..*"
                            + "|ipv[46]\\.neigh\\.default\\..*|netfilter\\.nf_conntrack_(max|buckets)|nf_conntrack_max)");

    /** What cannot work in a user namespace. */
    List<String> privileges() {
        var needs = new ArrayList<String>();
        if (facts.has("samba-acl")) {
            needs.add("Samba stores its ACLs in security attributes");
        }
        if (facts.has("container-store") || facts.has("dockerd")) {
            needs.add("it runs containers, whose layers have trusted attributes");
        }
        if (facts.has("large-id")) {
            needs.add(
                    "it has or can get ids above 65535 (%s)"
                            .formatted(
                                    String.join(
                                            " ",
                                            facts.all("large-id").stream()
                                                    .distinct()
                                                    .limit(3)
                                                    .toList())));
        }
        files.network()
                .forEach((path, type) -> {
                    if (!type.matches("fuse.*|glusterfs|davfs")) {
                        needs.add("it mounts %s with %s".formatted(path, type));
                    }
                });
        return needs;
    }

    private static String name(String setting) {
        return setting.replaceFirst("=.*", "");
    }

    /** Whether the server has this NAME=VALUE for itself. */
    static boolean isOwn(String setting) {
        String name = name(setting);
        return OF_IPC.matcher(name).matches()
                || (name.startsWith("net.") && !GLOBAL_NET.matcher(name).matches());
    }

    private static boolean isRaised(String setting) {
        return RAISED.matcher(name(setting)).matches() && setting.matches("[^=]*=\\d{1,19}");
    }

    List<String> ipcSettings() {
        return facts.all("setting").stream()
                .filter(each -> OF_IPC.matcher(name(each)).matches())
                .toList();
    }

    /** The value for the macro KERNEL_SETTINGS. */
    String raisedSettings() {
        return String.join(
                " ", facts.all("setting").stream().filter(ServerNeeds::isRaised).toList());
    }

    /** Those that only the administrator of the nodes can decide. */
    List<String> otherSettings() {
        return facts.all("setting").stream()
                .filter(each -> !isOwn(each) && !isRaised(each))
                .toList();
    }
}
