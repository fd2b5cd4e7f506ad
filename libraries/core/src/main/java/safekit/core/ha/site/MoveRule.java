package safekit.core.ha.site;

/** The rules of a move. The simulator removes each of them to show what it prevents. */
public enum MoveRule {
    /** A node that has missed a failback restarts the owner that has stepped down for it. */
    WAITING_OWNER_RESTARTS,
    /** The same for an owner that has then stopped, because their data is unrelated. */
    STOPPED_OWNER_RESTARTS,
    /** The receiver of a failback drops its ids if its peer is out of sight. */
    UNSEEN_PEER_LOSES_IDS,
    /** Each failback records its own receiver as the only node with the data. */
    FAILBACK_NAMES_ITS_RECEIVER,
    /** Only the directories that have received a failback may start. */
    RECEIVED_DATA_STARTS,
    /** The data of a promoted replica does not expire after the failback. */
    PROMOTED_DATA_IS_KEPT,
    /** A move succeeds only when the application serves its clients. */
    SUCCESS_NEEDS_APPLICATION,
    /** A replica whose application does not start can still send its data back. */
    STOPPED_SITE_SENDS,
    /** A planned move fails if a secondary has joined just before the primary stopped. */
    PLANNED_MOVE_WITHOUT_SECONDARY,
    /** A planned move promotes the point of its flush, because another node may send later ones. */
    PLANNED_MOVE_NAMES_ITS_POINT,
    /** A node does not receive a failback while it is still giving up its data for the last. */
    REJOIN_EXCLUDES_FAILBACK,
    /** The record of a planned move yields to whatever was recorded after it began. */
    PLANNED_MOVE_IS_DATED,
    /** After a reboot, the pair asks whether its replica was promoted. */
    PAIR_ASKS_AT_BOOT
}
