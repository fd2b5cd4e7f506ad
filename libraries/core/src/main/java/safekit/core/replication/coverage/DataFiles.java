package safekit.core.replication.coverage;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import safekit.core.config.module.replication.Paths;

/** Tells an application's data from its logs, caches and runtime files, by their paths. */
public final class DataFiles {
    private static final Pattern TEMPORARY =
            Pattern.compile("^/(tmp|run|dev|proc|sys|var/(tmp|lock|crash))/");

    /**
     * What the system's own tools write when an application or its scripts call them, and the
     * caches of servers whose templates name all their data.
     */
    private static final Pattern SYSTEM =
            Pattern.compile(
                    "^/(etc/(systemd|libvirt|cni)|var/spool/(cron|exim4|postfix/maildrop)"
                            + "|var/lib/(alternatives|apt|dnf|dpkg|rpm|sss|sudo|ucf)"
                            + "|var/cache/(apparmor|apt|debconf|dnf|fontconfig|ldconfig|man|nscd|yum)"
                            + "|var/cache/(apache2|containers|httpd|libvirt|nginx|samba)"
                            + "|var/lib/(systemd|cni|containerd|nfs|nginx|php/(?!sessions?/)[^/]+|libvirt/qemu/domain-[^/]+))/"
                            + "|(^/var/lib/docker|/containers/storage)/(?!volumes/[^/]+/_data/)"
                            + "|/(libpod|overlay2|overlay-(containers|images|layers))/");

    /**
     * The transaction logs of MariaDB, MySQL, PostgreSQL, Oracle, Db2, SQL Server, ActiveMQ, Kafka
     * and RocksDB.
     */
    private static final Pattern TRANSACTION_LOG =
            Pattern.compile(
                    "/(pg_wal|pg_xlog|#innodb_redo)/|(bin(log)?\\.\\d{6}|/ib_logfile\\d+|\\.ldf"
                            + "|/(redo\\w*\\d\\w*|o1_mf_\\w+|S\\d{7}|kahadb/db-\\d+|0\\d{5,})\\.log)$",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern DISPOSABLE =
            Pattern.compile(
                    "(?<!^/var)/(te?mp|\\.?cache|__pycache__)/|/lock$|/core(\\.\\d+)?$|\\.(pid|lock|lck|tmp|out|err)$",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern LOG =
            Pattern.compile("/logs?/|[._]log([-.][-.\\d]*(gz)?)?$", Pattern.CASE_INSENSITIVE);

    /** Logs that are binary, and still only for people. */
    private static final Pattern PACKED_LOG =
            Pattern.compile(
                    "\\.(gz|xz|bz2|zst|zip|journal~?|hprof|jfr)$|^/var/log/([uwb]tmp|lastlog|faillog)");

    /** Directories that many applications share. */
    private static final Pattern SHARED =
            Pattern.compile(
                    "/(etc|home(/[^/]+)?|media|mnt|opt|root|srv|usr(/local)?(/(etc|lib|share|var))?"
                            + "|var(/(cache|lib|local|log|opt|spool|www))?|var/(cache|lib)/private|var/lib/libvirt(/qemu)?"
                            + "|var/lib/(docker|containers(/storage)?)(/volumes(/[^/]+)?)?)");

    /**
     * Like {@link NodePaths}, these are not proposed even if a service writes there or has their
     * name.
     */
    private static final Pattern MACHINE =
            Pattern.compile(
                    "/(s?bin|boot|lib(32|64)?|snap|usr/(local/)?(s?bin|include|lib\\w*|share|src)"
                            + "|var/(backups|db|mail|spool/mail)(?=/$)"
                            + "|var/lib/misc|etc/[^/]+\\.d)/");

    /** Shared or not, these hold the files of the servers whose templates name them. */
    private static final Pattern OF_SERVERS =
            Pattern.compile("/var/(www|mail|spool/mail|lib/samba)|/etc/(php-fpm|my\\.cnf)\\.d");

    /** Administrators give these to a file or mail server as a whole. */
    private static final Pattern VOLUME = Pattern.compile("/(home/[^/]+|media|mnt|srv)");

    private DataFiles() {}

    private static boolean isOfMachine(String directory) {
        return NodePaths.isOwn(directory)
                || NodePaths.isShared(directory)
                || MACHINE.matcher(directory + "/").lookingAt();
    }

    /**
     * Like {@link #isReplicable}, for a directory that a server's settings name. Words such as log
     * or tmp in its path mean nothing then: it may hold transaction logs, or be a share.
     */
    public static boolean isReplicableForServer(String directory, List<String> others) {
        String file = directory + "/file";
        return OF_SERVERS.matcher(directory).matches()
                || (directory.length() > 1
                        && !TEMPORARY.matcher(file).find()
                        && !SYSTEM.matcher(file).find()
                        && !isOfMachine(directory)
                        && (!SHARED.matcher(directory).matches()
                                || VOLUME.matcher(directory).matches())
                        && (!UsedFiles.belongsToNode(directory)
                                || directory.matches("/var/(db|log)/.+"))
                        && !Paths.containsAny(directory, others));
    }

    /**
     * Whether the directory can belong to one application, and contains none of the other paths.
     */
    public static boolean isReplicable(String directory, List<String> others) {
        String file = directory + "/file";
        return directory.length() > 1
                && isData(file)
                && !location(file, others).equals(file)
                && !isOfMachine(directory);
    }

    /**
     * The directory of /etc that an application has to itself, such as /etc/mysql for
     * /etc/mysql/mariadb.cnf; otherwise the file. Administrators add files there.
     */
    public static String settingsRoot(String file) {
        String directory = file.replaceFirst("^(/etc/[^/]+)/.*", "$1");
        return isOfMachine(directory) ? file : directory;
    }

    public static boolean isData(String file) {
        return isData(file, _ -> false);
    }

    /** A binary file with the name of a log is taken for a transaction log. */
    public static boolean isData(String file, Predicate<String> isBinary) {
        if (TEMPORARY.matcher(file).find() || SYSTEM.matcher(file).find()) {
            return false;
        }
        if (TRANSACTION_LOG.matcher(file).find()) {
            return true;
        }
        return !DISPOSABLE.matcher(file).find()
                && (!LOG.matcher(file).find()
                        || (!PACKED_LOG.matcher(file).find() && isBinary.test(file)));
    }

    /**
     * The highest directory above the file that belongs to one application and contains none of the
     * others; the file itself if there is no such directory.
     */
    public static String location(String file, List<String> others) {
        for (int end = file.indexOf('/', 1); end > 0; end = file.indexOf('/', end + 1)) {
            String directory = file.substring(0, end);
            if (!SHARED.matcher(directory).matches() && !Paths.containsAny(directory, others)) {
                return directory;
            }
        }
        return file;
    }
}
