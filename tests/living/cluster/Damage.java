import java.io.*;
import java.nio.file.*;
import java.nio.file.attribute.FileTime;
import java.util.*;
import java.util.stream.*;

/** Damages the replicas of a partition as disks, crashes and people do. `backup` has older files of the same nodes. */
record Damage(Random random, Path backup) {
    private enum Kind {
        FLIPPED_BIT, FLIPPED_HEADER_BIT, ZEROED_RANGE, TORN_TAIL, CUT_TAIL, MISSING_SEGMENT, ABSENT_REPLICA, LOST_MARKER,
        MISDIRECTED_PAGE, POWER_LOSS, EMPTIED_LOG, OLD_BACKUP, STALE_TOPIC_ID, OLDEST_SEGMENTS, ROOT_CHECKPOINT
    }

    private static final int PAGE_BYTES = 4096;
    private static final String OTHER_TOPIC_ID = "c3RhbGUtdG9waWMtaWQtMQ";
    private static final List<String> CHECKPOINTS = List.of("recovery-point", "replication", "log-start", "cleaner");

    /** Damages `least` to `most` replicas. Returns the offsets whose batch is untouched in none. */
    Set<Long> apply(Path files, String partition, int least, int most) throws Exception {
        List<Integer> nodes = new ArrayList<>(Cluster.NODES);
        Collections.shuffle(nodes, random);
        int victims = Math.max(least, 1 + random.nextInt(most));
        Set<Long> touched = new HashSet<>();
        Set<Long> survivors = new HashSet<>();
        for (int node : nodes) {
            List<Batch> batches = Batch.readAll(Cluster.logDir(files, node).resolve(partition));
            for (int times = nodes.indexOf(node) < victims ? (least + 1) / 2 + random.nextInt(2) : 0; times > 0; times--) {
                strike(files, batches);
            }
            Path id = Cluster.logDir(files, node).resolve(partition).resolve("partition.metadata");
            boolean isOtherTopic = Files.exists(id) && Files.readString(id).contains(OTHER_TOPIC_ID);
            for (Batch batch : batches) {
                LongStream.rangeClosed(batch.first(), batch.last())
                    .forEach((batch.isUntouched() && !isOtherTopic ? survivors : touched)::add);
            }
        }
        touched.removeAll(survivors);
        return touched;
    }

    /** Deletes the first segment of a replica, as someone does who needs space. */
    static void deleteOldestSegment(Path replica) throws IOException {
        List<Path> segments = Batch.readAll(replica).stream().map(Batch::segment).distinct().toList();
        Support.require(segments.size() > 1, "%s has no closed segment", replica);
        Support.say("deleting %s", segments.get(0));
        delete(segments.get(0), ".log", ".index", ".timeindex");
    }

    private void strike(Path files, List<Batch> batches) throws Exception {
        if (batches.isEmpty()) {
            return;
        }
        // Segment boundaries differ from run to run. Drawing the same numbers regardless keeps a seed's damage alike.
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        double where = random.nextDouble();
        double within = random.nextDouble();
        int bit = random.nextInt(Byte.SIZE);
        Batch batch = batches.get((int) (where * batches.size()));
        if (kind == Kind.ROOT_CHECKPOINT) {
            String name = CHECKPOINTS.get((int) (where * CHECKPOINTS.size())) + "-offset-checkpoint";
            strikeCheckpoint(files, batch.segment().getParent().resolveSibling(name), (int) (within * 3));
            return;
        }
        List<Batch> markers = batches.stream().filter(Batch::isMarker).toList();
        if (kind == Kind.LOST_MARKER && !markers.isEmpty()) {
            batch = markers.get((int) (where * markers.size()));
        } else if (kind == Kind.TORN_TAIL || kind == Kind.CUT_TAIL || kind == Kind.POWER_LOSS) {
            Path active = batches.get(batches.size() - 1).segment();
            long inActive = batches.stream().filter(each -> each.segment().equals(active)).count();
            batch = batches.get(batches.size() - 1 - (int) (where * Math.min(inActive, 20)));
        }
        boolean hasFixedId = batch.segment().getParent().endsWith("__cluster_metadata-0");
        if (!batch.isUntouched() || (kind == Kind.STALE_TOPIC_ID && hasFixedId)) {
            return;
        }
        int position = batch.position() + switch (kind) {
            case FLIPPED_HEADER_BIT -> (int) (within * Batch.HEADER_BYTES);
            case FLIPPED_BIT, ZEROED_RANGE, TORN_TAIL, LOST_MARKER, POWER_LOSS, MISDIRECTED_PAGE ->
                1 + (int) (within * (batch.size() - 1));
            default -> 0;
        };
        Path segment = batch.segment();
        Support.say("%s: %s, position %d, offset %d", kind, files.relativize(segment), position, batch.first());
        switch (kind) {
            case ABSENT_REPLICA -> Support.remove(segment.getParent());
            case MISSING_SEGMENT -> delete(segment, ".log", ".index", ".timeindex", ".txnindex");
            case OLDEST_SEGMENTS -> {
                for (Path older : batches.stream().map(Batch::segment).filter(each -> each.compareTo(segment) < 0).toList()) {
                    delete(older, ".log", ".index", ".timeindex", ".txnindex", ".snapshot");
                }
            }
            case OLD_BACKUP -> Support.copy(backup.resolve(files.relativize(segment.getParent())), segment.getParent());
            case STALE_TOPIC_ID ->
                Files.writeString(segment.resolveSibling("partition.metadata"), "version: 0\ntopic_id: " + OTHER_TOPIC_ID);
            default -> change(segment, kind, position, bit);
        }
    }

    private static void delete(Path segment, String... suffixes) throws IOException {
        for (String suffix : suffixes) {
            Files.deleteIfExists(Path.of(segment.toString().replaceFirst("\\.log$", suffix)));
        }
    }

    private static void strikeCheckpoint(Path files, Path checkpoint, int how) throws IOException {
        if (!Files.exists(checkpoint)) {
            return;
        }
        Support.say("%s: %s, %s", Kind.ROOT_CHECKPOINT, files.relativize(checkpoint), List.of("deleted", "emptied", "zeroed").get(how));
        if (how == 0) {
            Files.delete(checkpoint);
        } else {
            Files.write(checkpoint, new byte[how == 1 ? 0 : (int) Files.size(checkpoint)]);
        }
    }

    private void change(Path segment, Kind kind, int position, int bit) throws IOException {
        FileTime time = Files.getLastModifiedTime(segment);
        byte[] data = Files.readAllBytes(segment);
        switch (kind) {
            case ZEROED_RANGE -> Arrays.fill(data, position, Math.min(data.length, position + (512 << bit)), (byte) 0);
            case POWER_LOSS -> Arrays.fill(data, position, data.length, (byte) 0);
            case TORN_TAIL, CUT_TAIL -> data = Arrays.copyOf(data, position);
            case EMPTIED_LOG -> data = new byte[0];
            case MISDIRECTED_PAGE -> {
                Path other = Cluster.logDir(backup, 1).resolve("moved-0/00000000000000000000.log");
                int page = position / PAGE_BYTES * PAGE_BYTES;
                System.arraycopy(Files.readAllBytes(other), bit * PAGE_BYTES, data, page, Math.min(PAGE_BYTES, data.length - page));
            }
            default -> data[position] ^= (byte) (1 << bit);
        }
        Files.write(segment, data);
        Files.setLastModifiedTime(segment, time);
    }
}
