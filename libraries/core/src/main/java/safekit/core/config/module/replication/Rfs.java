package safekit.core.config.module.replication;

import static safekit.core.config.DurationUnit.MILLISECOND;
import static safekit.core.config.DurationUnit.MINUTE;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Word;
import safekit.core.config.module.network.LanReference;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <rfs>}: the replicated directories and how they are replicated. If {@code flow} is null,
 * replication uses the network of the heartbeat {@code flow} or of the first one. SafeKit 8 does
 * not have {@code <local>}, {@code <unencrypted>}, {@code commit}, {@code writeback}, {@code
 * verify_days}, the stall timeout and {@code compression}. ACLs are replicated whatever {@code acl}
 * is; earlier releases obeyed it.
 */
public record Rfs(
        @Child(name = "flow", live = true) @Nullable LanReference flow,
        @Child(name = "replicated") List<ReplicatedDirectory> directories,
        @Child(name = "local", attribute = "path", live = true) List<String> localPaths,
        @Child(name = "unencrypted", attribute = "node", live = true) List<String> unencryptedNodes,
        @Setting(
                        name = "mountoversuffix",
                        byDefault = "_For_SafeKit_Replication",
                        omitDefault = true)
                String mountOverSuffix,
        @Setting(name = "acl", byDefault = "off") boolean acl,
        @Setting(name = "async", byDefault = "none", live = true) Acknowledgement async,
        @Setting(name = "commit", byDefault = "write", live = true) Commit commit,
        @Setting(name = "writeback", byDefault = "off") boolean writeback,
        @Setting(name = "compression", byDefault = "off") boolean compression,
        @Setting(name = "verify_days", byDefault = "0", min = 0, max = 3650, live = true)
                int verifyDays,
        @Setting(name = "stalltimeout", byDefault = "0", min = 0, omitDefault = true, live = true)
                Duration stallTimeout,
        @Setting(name = "scripts", byDefault = "off") boolean scripts,
        @Setting(name = "nbremconn", byDefault = "1", max = 64) int connections,
        PacketSizes sizes,
        Timeouts timeouts,
        Resync resync,
        Source source) {

    /** The directory that stores the module's synced files, if it has any. */
    public Optional<String> fileStore() {
        return directories.stream()
                .filter(ReplicatedDirectory::isFileStore)
                .map(ReplicatedDirectory::directory)
                .findFirst();
    }

    /** {@link Commit#SYNC} if any directory has that mode. */
    public Commit weakestCommit() {
        return directories.stream()
                .map(each -> Objects.requireNonNullElse(each.commit(), commit))
                .max(Comparator.naturalOrder())
                .orElse(commit);
    }

    /** The mode that describes what is safe. Writeback keeps a write only after a sync, too. */
    public Commit effectiveCommit() {
        return directories.stream().anyMatch(this::hasWriteback) ? Commit.SYNC : weakestCommit();
    }

    /** Whether the kernel may cache the writes to a directory. An image has its own cache. */
    public boolean hasWriteback(ReplicatedDirectory directory) {
        return !directory.hasImage()
                && Objects.requireNonNullElse(directory.writeback(), writeback);
    }

    /**
     * When the secondary acknowledges a change: when it has received it, or when it has written it.
     */
    public enum Acknowledgement implements Word {
        SECOND,
        NONE
    }

    /** Which calls of the application wait for the secondary: every change, or only a sync. */
    public enum Commit implements Word {
        WRITE,
        SYNC;

        /** The mode with this name; null if there is none. */
        public static @Nullable Commit of(String word) {
            for (Commit each : values()) {
                if (each.word().equals(word)) {
                    return each;
                }
            }
            return null;
        }
    }

    /** Sizes in bytes as the file gives them; 0 when it does not. */
    public record PacketSizes(
            @Setting(name = "packetsize", min = 4096, max = 1 << 30) int configuredPacket,
            @Setting(name = "reipacketsize", min = 4096, max = 1 << 30) int configuredResync,
            @Setting(name = "ruzone_blocksize", min = 4096, max = 1 << 30) int configuredZone) {
        public static final int DEFAULT_BYTES = 8_388_608;

        /** The largest packet of replication. */
        public int packetBytes() {
            return configuredPacket == 0 ? DEFAULT_BYTES : configuredPacket;
        }

        /** The largest packet of a resync, never above that of replication. */
        public int resyncBytes() {
            return configuredResync == 0
                    ? Math.min(DEFAULT_BYTES, packetBytes())
                    : configuredResync;
        }

        /** How many bytes of a file one bit in the map of changes covers. */
        public int zoneBytes() {
            if (configuredZone != 0) {
                return configuredZone;
            }
            return configuredResync == 0 ? DEFAULT_BYTES : configuredResync;
        }
    }

    /**
     * How long a request may wait for the other node ({@code lock}) and a packet for the network
     * ({@code send}), and how long a test of the local file system may take ({@code check}) and how
     * often it runs.
     */
    public record Timeouts(
            @Setting(name = "locktimeout", byDefault = "100") Duration lock,
            @Setting(name = "sendtimeout", byDefault = "30") Duration send,
            @Setting(name = "checktime", byDefault = "220000", unit = MILLISECOND) Duration check,
            @Setting(name = "checkintv", byDefault = "120") Duration checkInterval) {}

    /**
     * How data is copied to a node that lacks changes. With 0 {@code commitBlocks} a file is synced
     * only at its end. {@code bandwidthKilobytes} counts per second; 0 = no limit. A {@code
     * syncDelta} of up to one minute has no effect. {@code syncAt} is a crontab line or empty.
     */
    public record Resync(
            @Setting(name = "nbrei", byDefault = "6", max = 256, live = true) int threads,
            @Setting(name = "reitimeout", byDefault = "150", live = true) Duration timeout,
            @Setting(name = "reicommit", byDefault = "0", min = 0) int commitBlocks,
            @Setting(name = "reidetail", byDefault = "off", live = true) boolean detail,
            @Setting(name = "reiallowedbw") int bandwidthKilobytes,
            @Setting(name = "namespacepolicy", byDefault = "4", min = 0, max = 4)
                    int namespacePolicy,
            @Setting(name = "syncdelta", byDefault = "0", unit = MINUTE, min = 0)
                    Duration syncDelta,
            @Setting(name = "syncat") String syncAt) {

        /**
         * Whether only the changed parts of files are copied; not so with {@code
         * namespacepolicy="0"}.
         */
        public boolean zones() {
            return namespacePolicy != 0;
        }

        /** Whether a node may start alone when it was synchronized recently. */
        public boolean syncDeltaActive() {
            return syncDelta.compareTo(Duration.ofMinutes(1)) > 0;
        }
    }
}
