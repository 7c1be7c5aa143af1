import java.util.*;

/** The tickets. Trouble causes each of them. */
enum Ticket {
    CORRUPT_INDEX(Layout.SINGLE),
    /** The broker keeps running, and takes more records between each copy and the answer to it. */
    ZEROED_PAGE(Layout.SINGLE),
    ZEROED_PAGE_OF_THREE(Layout.COMBINED_HOSTS),
    /** The cluster keeps running, and takes more records before the answer comes. */
    ROT_ON_LEADER(Layout.COMBINED_HOSTS),
    RACK_POWER_CUT(Layout.COMBINED_HOSTS),
    RACK_POWER_CUT_ZOOKEEPER(Layout.ZOOKEEPER),
    /** A cleanup job has deleted all .log files, with the metadata log. The broker runs on, and a producer writes. */
    DELETED_WHILE_RUNNING(Layout.SINGLE),
    /** The volume of node 1 is back from a snapshot, and the others run. It has the only replica of a partition. */
    RESTORED_SNAPSHOT(Layout.COMBINED_HOSTS),
    /** Somebody has deleted the oldest segment of the last in-sync replica. The whole cluster is stopped. */
    DELETED_FIRST_SEGMENT(Layout.COMBINED_HOSTS),
    DELETED_FIRST_SEGMENT_ZOOKEEPER(Layout.ZOOKEEPER),
    /** A batch is intact only on a crashed follower, whose log recovery would truncate it. */
    ONLY_COPY_ON_FOLLOWER(Layout.ONE_CONTROLLER),
    MALFORMED_CHECKPOINT(Layout.SINGLE),
    EMPTY_META_PROPERTIES(Layout.SINGLE),
    WRONG_CLUSTER_ID(Layout.COMBINED_HOSTS),
    FLIPPED_BIT(Layout.SINGLE),
    FULL_DISK(Layout.SINGLE),
    /** To make room, somebody has moved the two oldest .log files to another disk. */
    FULL_DISK_MOVED_SEGMENTS(Layout.SINGLE),
    /** Node 1 has got a snapshot of the volume of node 2, and its own is gone. The others run. */
    SNAPSHOT_OF_ANOTHER_BROKER(Layout.COMBINED_HOSTS),
    /** A crash has torn a batch that a group had read. */
    GROUP_BEYOND_END(Layout.SINGLE),
    /** The same, but the broker has started by itself, and has truncated the log. */
    GROUP_BEYOND_END_RESTARTED(Layout.SINGLE),
    /** A zeroed page keeps the broker from starting. A second one appears after the copy. */
    NEW_DAMAGE(Layout.SINGLE),
    /** The last batch of each of the four partitions is torn. */
    POWER_FAILURE(Layout.SINGLE),
    /** A malformed checkpoint hides a corrupt batch, at which the next log recovery would cut the log. */
    HIDDEN_BAD_BATCH(Layout.SINGLE),
    DELETED_INDEXES(Layout.SINGLE),
    STARTED_AS_ROOT(Layout.SINGLE),
    /** There is no backup, and no file shows that this is the only broker. */
    DELETED_SEGMENT_ZOOKEEPER(Layout.SINGLE_ZOOKEEPER),
    /** After a power failure, an automatic restart has truncated the logs, and has then failed on a checkpoint. */
    TRUNCATED_AT_RESTART(Layout.SINGLE),
    /** Nothing is damaged. A customer who begins with the collector may not run Seglens at all. */
    HEALTHY_CRASH(Layout.SINGLE),
    /** The others run, and lead all partitions and the quorum. */
    DISK_OF_FOLLOWER(Layout.COMBINED_HOSTS),
    /** The same, but the disk had the only replica of a partition. */
    DISK_WITHOUT_BACKUP(Layout.COMBINED_HOSTS),
    /** The disk that was replaced is one of two, and has no metadata log. */
    SECOND_DISK_WITHOUT_BACKUP(Layout.SINGLE),
    /** The whole cluster is stopped. */
    DISK_OF_LAST_IN_SYNC(Layout.ONE_CONTROLLER),
    /** The others run, and the partitions wait for the empty broker. */
    DISK_OF_LAST_IN_SYNC_ZOOKEEPER(Layout.ZOOKEEPER),
    /** No broker runs that could tell the assignments. */
    DISK_OF_STOPPED_ZOOKEEPER_CLUSTER(Layout.ZOOKEEPER);

    final Layout layout;

    Ticket(Layout layout) {
        this.layout = layout;
    }

    /** Whether the first answer that has seen all files must have all steps. */
    boolean needsOneList() {
        return layout.isSingle()
            || Set.of(ROT_ON_LEADER, RACK_POWER_CUT, RACK_POWER_CUT_ZOOKEEPER, RESTORED_SNAPSHOT, DISK_WITHOUT_BACKUP).contains(this);
    }

    /** Whether the lost records are gone without a repair, so that no command needs to accept their loss. */
    boolean losesWithoutConsent() {
        return Set.of(TRUNCATED_AT_RESTART, RACK_POWER_CUT, RACK_POWER_CUT_ZOOKEEPER, RESTORED_SNAPSHOT, DISK_WITHOUT_BACKUP,
            SECOND_DISK_WITHOUT_BACKUP, GROUP_BEYOND_END_RESTARTED).contains(this);
    }

    boolean fillsDisk() {
        return this == FULL_DISK || this == FULL_DISK_MOVED_SEGMENTS;
    }

    boolean leavesGroupBeyondEnd() {
        return this == GROUP_BEYOND_END || this == GROUP_BEYOND_END_RESTARTED;
    }

    int mostSteps() {
        return switch (this) {
            case RACK_POWER_CUT -> 12;
            case ROT_ON_LEADER -> 6;
            case GROUP_BEYOND_END_RESTARTED -> 2;
            default -> Integer.MAX_VALUE;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
