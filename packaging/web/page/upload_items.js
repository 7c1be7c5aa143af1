// What an upload must know about Kafka's files. An item is a file as {path, file}, or an empty folder as {path}.

const PREALLOCATED_FILE = /\.(index|timeindex)$/;
const ROOT_FILE_IN_FOLDER = /\/(meta\.properties|[a-z-]+-offset-checkpoint)$/;
const BYTES_PER_READ = 1 << 20;

/** WebKit leaves hidden files out of a folder. Without .kafka_cleanshutdown, a stopped broker would look crashed.
 *  Only a log directory has such files, so the folder of one partition is complete. */
export function mayLackHiddenFiles(items) {
    const isWebKit = navigator.vendor.startsWith('Apple');
    const hasLogDirectory = items.some(item => ROOT_FILE_IN_FOLDER.test(item.path));
    return isWebKit && hasLogDirectory && !items.some(item => item.path.includes('/.'));
}

/** The part of a file that has to be sent. The indexes of an active segment have 10 MiB each, nearly all of it zeros
 *  at the end, which the launcher adds again as a hole. */
export async function contentToSend(file, signal) {
    if (!PREALLOCATED_FILE.test(file.name) || file.size < BYTES_PER_READ) {
        return file;
    }

    for (let end = file.size; end > 0; end -= BYTES_PER_READ) {
        signal.throwIfAborted();
        const start = Math.max(end - BYTES_PER_READ, 0);
        const bytes = new Uint8Array(await file.slice(start, end).arrayBuffer());
        let length = bytes.length;
        while (length > 0 && bytes[length - 1] === 0) {
            length -= 1;
        }
        if (length > 0) {
            return file.slice(0, start + length);
        }
    }
    return file.slice(0, 0);
}
