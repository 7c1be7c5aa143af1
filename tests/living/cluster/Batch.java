import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import java.util.stream.Stream;

/** A record batch in a segment, read without Kafka or Seglens. */
record Batch(Path segment, int position, long first, long last, ByteBuffer bytes) {
    static final int HEADER_BYTES = 61;
    private static final int LENGTH_AT = 8;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;

    /** All batches of a replica, which must consist of nothing else. */
    static List<Batch> readAll(Path replica) throws IOException {
        List<Path> segments;
        try (Stream<Path> files = Files.list(replica)) {
            segments = files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
        List<Batch> batches = new ArrayList<>();
        for (Path segment : segments) {
            ByteBuffer data = ByteBuffer.wrap(Files.readAllBytes(segment));
            for (int at = 0, size; at < data.limit(); at += size) {
                size = data.limit() - at < HEADER_BYTES ? 0 : LENGTH_AT + Integer.BYTES + data.getInt(at + LENGTH_AT);
                if (size < HEADER_BYTES || size > data.limit() - at) {
                    throw new IOException("no batch at position " + at + " of " + segment);
                }
                long first = data.getLong(at);
                batches.add(new Batch(segment, at, first, first + data.getInt(at + LAST_OFFSET_DELTA_AT),
                    data.slice(at, size)));
            }
        }
        return batches;
    }

    int size() {
        return bytes.limit();
    }

    boolean isMarker() {
        return (bytes.getShort(ATTRIBUTES_AT) & 0x20) != 0;
    }

    /** Whether the file still has these bytes in this place. */
    boolean isUntouched() throws IOException {
        if (!Files.exists(segment)) {
            return false;
        }
        ByteBuffer now = ByteBuffer.allocate(size());
        try (var file = java.nio.channels.FileChannel.open(segment)) {
            file.read(now, position);
        }
        return now.flip().equals(bytes);
    }
}
