package safekit.lab.administrator;

import java.util.EnumSet;

/**
 * One thing that an administrator does. An act does the same whatever came before it, so that a day
 * can be repeated without some of its acts.
 *
 * @param number its place in the sequence that was drawn, from 1
 * @param choice which of the values that this kind of act has; any number from 0
 * @param both whether the command is given on both nodes at the same moment
 */
record Act(int number, Kind kind, int node, int choice, boolean both, Then then) {

    /** How long the administrator looks at the effect. */
    enum Then {
        /** The next act follows at once. */
        GOES_ON,
        /** The next act follows after less than the timeout of the heartbeats. */
        WAITS,
        /** The next act follows when the service answers, if somebody must serve. */
        LOOKS
    }

    /** The kinds of acts, and whether the service may stand still for them. */
    enum Kind {
        START(true),
        STOP(true),
        RESTART(true),
        STOPSTART(true),
        SWAP(true),
        FAILOVER_OFF(false),
        FAILOVER_ON(false),
        CHECKERS_OFF(false),
        CHECKERS_ON(false),
        VERIFY(false),
        /** Edits the configuration of the module on one node and applies it there. */
        CONFIGURE(false),
        /** Takes configuration and key of the module to the other node and applies them there. */
        COPY_CONFIGURATION(false),
        MAKE_KEY(false),
        REMOVE_KEY(false),
        /** Applies another cluster.xml on one node, which makes a new key. */
        CONFIGURE_CLUSTER(false),
        /** Renames either node or both in the cluster.xml of one node, and applies it there. */
        RENAME_NODES(false),
        /** Applies any kind of cluster change on one node, then on the other, and restarts both. */
        CHANGE_CLUSTER_AND_RESTART(true),
        /** Takes the cluster.zip of a node to the other one and applies it there. */
        COPY_CLUSTER(false),
        RESTART_DAEMON(true),
        REBOOT(true),
        POWER_OFF(true),
        POWER_ON(true),
        /** Freezes the disk of a node for a while, see {@link Freeze}. */
        FREEZE_DISK(true),
        CUT_ALL(true),
        CUT_ONE_LAN(true),
        HEAL(true),
        /** Takes an interface down and up again, as a restart of the network does. */
        RESTART_INTERFACE(true),
        /** Slows the links down for a while, writes a lot, and may switch over at once. */
        SLOW_LINK(true),
        /** Fills the disk of a node, which holds both its data and SAFEVAR, for a few seconds. */
        FILL_DISK(true),
        /** Unmounts the replicated directory on the primary, normally or lazily. */
        UNMOUNT(true),
        /** Starts a writer on a bind mount of a part of the primary's replicated directory. */
        BIND_MOUNT(false),
        /** Starts a root process that writes to the replicated directory, whatever the role. */
        STRAY_WRITER(false),
        BACKUP(false),
        /** Restores the day's latest backup into the module. Without one, it takes one first. */
        RESTORE(true),
        /** Adds the replica, or changes one of its settings. */
        REPLICA_ADD(false),
        REPLICA_REMOVE(false),
        REPLICA_LIST(false),
        REPLICA_PRUNE(false),
        REPLICA_POWER_CYCLE(false),
        REPLICA_RESTORE_FILES(false),
        /** Takes the application back to a recent recovery point. */
        REPLICA_RESTORE(true),
        /** A planned promotion, and the failback. */
        REPLICA_MOVE(true);

        private final boolean disturbs;

        Kind(boolean disturbs) {
            this.disturbs = disturbs;
        }

        /** Whether the service may stand still for such an act. */
        boolean disturbs() {
            return disturbs;
        }

        /**
         * Whether it is a single command of the module, which can be given on both nodes at once.
         */
        boolean isOrder() {
            return EnumSet.range(START, VERIFY).contains(this);
        }

        /** Whether such an act changes files of the product. */
        boolean changesFiles() {
            return EnumSet.range(CONFIGURE, COPY_CLUSTER).contains(this);
        }

        /** Whether such an act stops the application in a planned way. */
        boolean isPlannedStop() {
            return switch (this) {
                case STOP,
                        RESTART,
                        STOPSTART,
                        SWAP,
                        CHANGE_CLUSTER_AND_RESTART,
                        RESTART_DAEMON,
                        REBOOT,
                        RESTORE,
                        REPLICA_RESTORE,
                        REPLICA_MOVE ->
                        true;
                default -> false;
            };
        }

        /** Whether {@link Storage} carries it out. */
        boolean isAboutStorage() {
            return EnumSet.range(SLOW_LINK, RESTORE).contains(this);
        }

        /** Whether {@link ReplicaActs} carries it out. */
        boolean isAboutReplica() {
            return EnumSet.range(REPLICA_ADD, REPLICA_MOVE).contains(this);
        }

        /** The act in words. */
        String words() {
            return name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
        }
    }

    @Override
    public String toString() {
        String where = both ? "both nodes" : "node" + (node + 1);
        String look = then.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
        return "%d. %s: %s (%d), then %s".formatted(number, where, kind.words(), choice, look);
    }
}
