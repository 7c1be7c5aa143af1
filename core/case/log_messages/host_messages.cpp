// The log messages about the broker's host: its disks, its files and its memory. Reads that run past the end of a file
// are here too, and so are all forms of OutOfMemoryError, including that of a client.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

CORE_TABLE LogMessage kHostMessages[] = {
    // --- Disks and files ---

    // "/0000" is the start of a segment's name. Only the exception is known, so this is a Fallback like file-missing,
    // and any row that knows what failed wins. It precedes file-missing because this table precedes the broker's.
    {.id = "removed-below-tmp",
     .patterns = {"NoSuchFileException: /tmp/*/0000", "NoSuchFileException: /tmp/*-checkpoint",
                  "NoSuchFileException: /var/tmp/*/0000", "FileNotFoundException: /tmp/*/0000*(No such file",
                  "FileNotFoundException: /tmp/*-checkpoint*(No such file", "NoSuchFileException: /tmp/kafka-logs",
                  "NoSuchFileException: /tmp/kraft-"},
     .versions = "0.8+",
     .findings = {.ids = "idx-orphan seg-missing seg-gap seg-active-missing replica-absent fs-symlink-dangling"},
     .title = TR("Another program removed files from a log directory below /tmp"),
     .meaning = TR("Reboots, systemd-tmpfiles and tmpwatch clean out /tmp, which is where log.dirs points by default."),
     .fix = TR("With the broker stopped, move the log directory out of /tmp and set log.dirs to the new place. "
               "The removed records can only come back from another replica."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Fallback},

    {.id = "network-file-system",
     .patterns = {"Stale file handle", "Stale NFS file handle", "Device or resource busy", "DirectoryNotEmptyException",
                  "Transport endpoint is not connected"},
     .versions = "0.8+",
     .findings = {.ids = "fs-nfs-leftover"},
     .title = TR("A file on network storage is busy or has disappeared"),
     .meaning = TR("NFS and similar file systems keep a deleted file while it is open, and lose open files when "
                   "the server restarts."),
     .fix = TR("Mount the volume again and restart the broker. To prevent it, move the log directory to a "
               "local disk or a block volume."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "disk-error",
     .patterns = {"Input/output error", "Read-only file system", "Structure needs cleaning", "只读文件系统",
                  "输入/输出错误"},
     .versions = "0.8+",
     .title = TR("The disk or its file system failed"),
     .meaning =
         TR("The operating system refused a read or write. The volume is broken, detached or mounted read-only."),
     .fix = TR("Look at dmesg, df and the mount options. Repair or replace the volume, and run seglens check "
               "on it afterwards. Copy a failing disk with ddrescue first."),
     .impact = Impact::Problem},

    {.id = "mapped-file-fault",
     .patterns = {"fault occurred in a*unsafe memory access"},
     .versions = "0.8+",
     .findings = {.ids = "fs-disk-full"},
     .title = TR("A memory-mapped index can no longer be accessed"),
     .meaning =
         TR("Usually the disk is full. Otherwise the disk has failed, or the file was truncated while it was mapped."),
     .fix = TR("Look at df and dmesg. Enlarge or repair the volume, and run seglens check on it afterwards."),
     .impact = Impact::Problem},

    // "214748" are the first digits of a position just below 2^31. This row must come before short-segment.
    {.id = "segment-position-overflow",
     .patterns = {"Failed to read `*from position 214748"},
     .versions = "0.10.2–2.0",
     .title = TR("A position in a segment of almost 2 GiB overflows"),
     .meaning = TR("segment.bytes is at its maximum, and old Kafka versions read beyond the end of such a segment. "
                   "The file is intact."),
     .fix = TR("Lower segment.bytes to 1 GiB for new segments. Upgrade Kafka to read the existing ones."),
     .impact = Impact::Reads},

    {.id = "short-segment",
     .patterns = {"Failed to read `*but reached end of file"},
     .versions = "0.10.2+",
     .findings = {.traits = Trait::CorruptLog | Trait::DanglingEntry,
                  .ids = "seg-active-missing seg-gap seg-empty-middle"},
     .title = TR("A read went beyond the end of a segment"),
     .meaning = TR("The .log file is shorter than its index or the broker expects. It was truncated while the "
                   "broker was running, or the index points past its end."),
     .fix = TR("Run seglens check on the partition. If the files are intact, restart the broker so that it "
               "reads their sizes again."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Reads},

    // --- Memory ---

    // No pattern: out-of-memory becomes this row if the trace has NetworkReceive.readFrom below NetworkClient.poll.
    {.id = "response-exhausts-memory",
     .versions = "0.9+",
     .title = TR("A client runs out of memory for a response"),
     .meaning = TR("Usually the client is connecting to a TLS port in plaintext, and misreads the TLS "
                   "alert as a response size of about 352 million bytes."),
     .fix = TR("Set the client's security.protocol to match the listener. For Kafka's tools, use --command-config. "
               "If the protocols already match, lower fetch.max.bytes or increase the client's heap."),
     .impact = Impact::Problem},

    // No pattern: out-of-memory becomes this row if the trace has NetworkReceive.readFrom below the broker's Processor.
    {.id = "request-exhausts-memory",
     .versions = "0.9+",
     .title = TR("The broker runs out of memory for incoming requests"),
     .meaning = TR("The broker allocates the size that a request declares, up to socket.request.max.bytes. A "
                   "TLS handshake on a plaintext listener looks like a request of about 369 million bytes."),
     .fix = TR("If socket.request.max.bytes was raised, set it back to 104857600, and correct the client that "
               "uses TLS on a plaintext port. Otherwise raise -Xmx, or set queued.max.request.bytes."),
     .impact = Impact::Problem},

    {.id = "out-of-direct-memory",
     .patterns = {"OutOfMemoryError: Direct buffer memory", "OutOfMemoryError: Cannot reserve *direct buffer"},
     .versions = "0.8+",
     .title = TR("The JVM ran out of direct memory"),
     .meaning = TR("Each network and fetcher thread keeps a buffer as large as its largest request. A "
                   "TLS or HTTP client on a plaintext listener can also cause this error."),
     .fix = TR("Raise -XX:MaxDirectMemorySize and remove -XX:+DisableExplicitGC, or lower the fetch and "
               "request sizes. Then restart the process."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    // No pattern: out-of-memory becomes this row if the trace has the constructor of SkimpyOffsetMap. The rules for
    // these three rows are in stack_frames.cpp. The cleaner allocates its buffer once, during the startup, so this is
    // Lasting.
    {.id = "cleaner-buffer-exceeds-heap",
     .versions = "0.8.1+",
     .title = TR("The heap is too small for the log cleaner's buffer"),
     .meaning = TR("The broker allocates log.cleaner.dedupe.buffer.size, 128 MiB by default, when it starts."),
     .fix = TR("Raise -Xmx in KAFKA_HEAP_OPTS, or lower log.cleaner.dedupe.buffer.size. Without -Xmx, "
               "the heap gets only a quarter of the container's memory limit."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting},

    // This is Lasting because the error can have killed any thread, which stays dead without another line. The three
    // rows above that are not Lasting are about the buffer for one request, and are logged again while the cause
    // remains.
    {.id = "out-of-memory",
     .patterns = {"OutOfMemoryError"},
     .versions = "0.8+",
     .title = TR("The JVM ran out of memory"),
     .meaning =
         TR("The heap or direct memory is exhausted. The usual reasons are too many partitions or producer IDs for "
            "the heap, old consumers whose fetches must be converted, or a TLS client on a plaintext listener."),
     .fix = TR("Raise -Xmx in KAFKA_HEAP_OPTS, and keep it well below the memory limit of the host or container."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting},
};

} // namespace

std::span<const LogMessage> hostMessages()
{
    return kHostMessages;
}

} // namespace core
