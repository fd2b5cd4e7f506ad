package safekit.core.replication.coverage;

import java.util.regex.Pattern;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * The one list of what belongs to a node, and must not be replaced by another node's version. The
 * expressions match the beginning of a path that ends with a slash.
 */
public final class NodePaths {
    /** A node's identity, keys, disks, network and packages. */
    private static final String OWN =
            "^/(etc/(machine-(id|info)|hostname|hostid|hosts|(host|resolv|nsswitch|gai)\\.conf|g?shadow|passwd|group|sub[ug]id|sudoers"
                    + "|fstab|crypttab|mtab|adjtime|localtime|timezone|ld\\.so\\.\\w+|[^/]+-release|debian_version|krb5\\.keytab"
                    + "|crontab|ssh|iscsi|lvm|mdadm|udev|wireguard|sssd|selinux|security|pam\\.d|apt|alternatives|mysql/debian\\.cnf"
                    + "|netplan|network|NetworkManager|networkd-dispatcher|systemd/network|sysconfig/network[^/]*"
                    + "|iproute2|resolvconf|dhcpcd\\.conf|dhcp/dhclient[^/]*|cloud"
                    + "|ca-certificates|pki/ca-trust|ssl/certs/(java|ca-certificates\\.crt))-?"
                    + "|boot|root/\\.(ssh|gnupg)|usr/lib/locale|var/spool/cron/(crontabs/)?root"
                    + "|var/lib/(apt|cloud|dbus|dnf|dpkg|NetworkManager|rpm|sss|sudo|ucf))/";

    /** The system's directories, in which an application may have files of its own. */
    private static final String SHARED =
            "^/(etc/(apparmor|apparmor\\.d|bash_completion|cron[^/]*|dbus-1|default|dhcp|init|logcheck|pki|ppp|ssl|sv|sysconfig|systemd"
                    + "|firewalld|iptables|ufw|xdg|(init|modprobe|profile|sudoers|sysctl)\\.d)|var/lib/(dhcp|systemd))/";

    /** The running system: its kernel, programs, temporary files and logs. */
    private static final Pattern SYSTEM =
            Pattern.compile(
                    "/(?!usr/share/nginx/)((proc|sys|dev|run|var/run|tmp|var/tmp|boot|s?bin|snap|lib(32|64|x32)?"
                            + "|usr/(s?bin|lib[^/]*|share|include|src/linux[^/]*)|var/log/journal)/"
                            + "|(usr|usr/src|var/log|etc/ssl/certs)?/$)");

    /** The directories in which the node keeps files of its own beside those of applications. */
    private static final Pattern MIXED =
            Pattern.compile(
                    "/(etc|home|root|opt|mnt|media|usr/local(/s?bin)?|var(/lib|/cache|/spool)?)/$|(/.*)?/\\.(ssh|docker)/");

    /** Certificates and files of variables there are usually an application's. */
    private static final Pattern OF_APPLICATIONS =
            Pattern.compile("/etc/(ssl|pki|default|sysconfig)/.+/");

    private static final Pattern OWN_PATH = Pattern.compile(OWN);
    private static final Pattern SHARED_PATH = Pattern.compile(SHARED);
    private static final Pattern ABOVE_NETWORK = Pattern.compile("/etc(/(sysconfig|systemd))?");

    private NodePaths() {}

    public static boolean isOwn(String path) {
        return OWN_PATH.matcher(path + "/").lookingAt();
    }

    /** Whether the path is one of the system's directories, or lies in one. */
    static boolean isShared(String path) {
        return SHARED_PATH.matcher(path + "/").lookingAt();
    }

    /** Whether a container that mounts this path wants the version of whichever node it runs on. */
    public static boolean meansThisNode(String path) {
        return SYSTEM.matcher(path + "/").lookingAt() || isOwn(path);
    }

    /** Whether the path is or has files that each node needs for itself, beside any others. */
    public static boolean holdsFilesOfNode(String path) {
        return MIXED.matcher(path + "/").lookingAt()
                || (isShared(path) && !OF_APPLICATIONS.matcher(path + "/").lookingAt());
    }

    /** Whether replicating the directory would give a node another one's identity or network. */
    public static boolean forbidsReplication(String directory) {
        return isOwn(directory) || ABOVE_NETWORK.matcher(directory).matches();
    }

    /** For a module that replicates such a directory all the same. */
    public static Problem replicated(String module, String directory) {
        return ProblemCode.NODE_PATH_REPLICATED
                .problem()
                .in(module)
                .about(directory)
                .fixedBy("safekit -H \"*\" quarantine list -m " + module);
    }
}
