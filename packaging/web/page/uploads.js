// Files that are dropped on the page or chosen in its bar. They are listed, announced with their size, sent, and then
// dropped on the window at the same point; routes.py has the requests.
import { showNotice } from './notice.js';
import { contentToSend, mayLackHiddenFiles } from './upload_items.js';
import { sizeInWords, words } from './words.js';

const FILES_AT_ONCE = 4; // a partition has many small files, and each costs a round trip
const NO_ROOM = 507;
const WINDOW_IS_BUSY = 409;

const panel = document.getElementById('upload');
const panelText = document.getElementById('upload-text');
const progress = document.getElementById('upload-progress');
const openButton = document.getElementById('upload-open');

/** An answer other than 200. The status is 0 if there was none. */
class Refusal extends Error {
    constructor(status, text) {
        super(status === 0 ? words.noConnection : text);
        this.status = status;
    }
}

/** By XMLHttpRequest, because fetch() does not report how much it has sent. */
function request(method, path, query, { signal, body, onProgress } = {}) {
    return new Promise((resolve, reject) => {
        signal?.throwIfAborted();
        const http = new XMLHttpRequest();
        const abort = () => http.abort();
        signal?.addEventListener('abort', abort);
        http.upload.onprogress = event => onProgress?.(event.loaded);
        http.onloadend = () => {
            signal?.removeEventListener('abort', abort);
            if (http.status === 200) {
                resolve(http.responseText);
            } else {
                reject(new Refusal(http.status, http.responseText));
            }
        };
        http.open(method, `${path}?${new URLSearchParams(query)}`);
        http.send(body);
    });
}

/** Adds a dropped entry and all below it to `items`: a file as {path, file}, an empty folder as {path}. */
async function list(entry, path, items, signal) {
    signal.throwIfAborted();
    if (entry.isFile) {
        items.push({ path, file: await new Promise((resolve, reject) => entry.file(resolve, reject)) });
        return;
    }

    const countBefore = items.length;
    const reader = entry.createReader();
    const readSome = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    for (let children = await readSome(); children.length > 0; children = await readSome()) {
        for (const child of children) {
            await list(child, `${path}/${child.name}`, items, signal);
        }
    }
    if (items.length === countBefore) {
        items.push({ path });
    }
}

async function listDropped(entries, signal) {
    // The folders of several brokers often have one name, and must not be mixed.
    const items = [];
    const taken = new Set();
    for (const entry of entries) {
        let name = entry.name;
        for (let count = 2; taken.has(name); count += 1) {
            name = `${count}-${entry.name}`;
        }
        taken.add(name);
        await list(entry, name, items, signal);
    }
    return items;
}

class Upload {
    #name;
    #address;
    #totalBytes = 0;
    #sentBytes = 0;
    #canceller = new AbortController();

    /** `name` is for messages. */
    constructor(name) {
        this.#name = name;
    }

    cancel() {
        this.#canceller.abort();
    }

    /** `listItems` resolves to the items as list() makes them. `pixel` returns where to drop them. */
    async run(listItems, pixel) {
        const signal = this.#canceller.signal;
        panel.hidden = false;
        progress.hidden = false;
        progress.removeAttribute('value');
        panelText.textContent = words.listing;
        try {
            const items = await listItems(signal);
            if (mayLackHiddenFiles(items)) {
                showNotice(words.needsArchive(this.#name));
                return;
            }
            await this.#send(items);
            while (!await this.#drop(pixel())) {
                await this.#waitForUser();
            }
        } catch (error) {
            if (!signal.aborted) {
                showNotice(this.#explain(error));
            }
            this.cancel();
            if (this.#address !== undefined) {
                await request('DELETE', this.#address).catch(() => {}); // the launcher does it when the link is lost
            }
        } finally {
            panel.hidden = true;
            delete panelText.dataset.text;
            openButton.hidden = true;
        }
    }

    async #send(items) {
        for (const item of items.filter(each => each.file !== undefined)) {
            item.content = await contentToSend(item.file, this.#canceller.signal);
            this.#totalBytes += item.content.size;
        }
        this.#address = `uploads/${await request('POST', 'uploads', { bytes: this.#totalBytes, files: items.length })}`;
        this.#advance(0);

        const waiting = items.values(); // one iterator, which the senders share
        const sendWaiting = async () => {
            for (const item of waiting) {
                await this.#sendItem(item);
            }
        };
        await Promise.all(Array.from({ length: FILES_AT_ONCE }, sendWaiting));
    }

    async #sendItem({ path, file, content }) {
        const signal = this.#canceller.signal;
        if (file === undefined) {
            await request('PUT', `${this.#address}/folder`, { path }, { signal });
            return;
        }

        let counted = 0;
        const onProgress = sent => {
            this.#advance(sent - counted);
            counted = sent;
        };
        const query = { path, modified: file.lastModified, zeros: file.size - content.size };
        await request('PUT', `${this.#address}/file`, query, { signal, body: content, onProgress });
    }

    #advance(bytes) {
        this.#sentBytes += bytes;
        progress.value = this.#sentBytes / Math.max(this.#totalBytes, 1);
        panelText.textContent = words.uploading(sizeInWords(this.#sentBytes), sizeInWords(this.#totalBytes));
    }

    /** Resolves to whether the window took the files. */
    async #drop(pixel) {
        try {
            await request('POST', `${this.#address}/drop`, pixel);
            return true;
        } catch (error) {
            if (error.status === WINDOW_IS_BUSY) {
                return false;
            }
            throw error;
        }
    }

    /** A long upload can end while the user is in a dialog, and must not have to be repeated for that. */
    #waitForUser() {
        const signal = this.#canceller.signal;
        signal.throwIfAborted();
        showNotice(words.dropRefused(this.#name));
        panelText.textContent = words.uploadWaits;
        panelText.dataset.text = 'uploadWaits'; // it may stay until the language changes
        progress.hidden = true;
        openButton.hidden = false;
        return new Promise((resolve, reject) => {
            openButton.onclick = resolve;
            signal.addEventListener('abort', reject);
        });
    }

    #explain(error) {
        if (error.status === NO_ROOM) {
            return words.noRoom(this.#name, sizeInWords(this.#totalBytes), sizeInWords(Number(error.message)));
        }
        return words.uploadFailed(this.#name, error.message);
    }
}

export function setUpUploads(screen) {
    let running;
    const upload = async (names, listItems, point) => {
        if (names.length === 0) {
            return;
        }
        if (running !== undefined) {
            showNotice(words.uploadBusy);
            return;
        }
        running = new Upload(names.length === 1 ? names[0] : words.andMore(names[0], names.length - 1));
        await running.run(listItems, () => screen.pixelAt(point));
        running = undefined;
    };
    document.getElementById('upload-cancel').addEventListener('click', () => running?.cancel());

    const target = document.getElementById('drop-target');
    addEventListener('dragover', event => {
        event.preventDefault();
        target.hidden = !event.dataTransfer.types.includes('Files');
    });
    addEventListener('dragleave', () => { target.hidden = true; });
    addEventListener('drop', event => {
        event.preventDefault();
        target.hidden = true;
        const entries = [...event.dataTransfer.items].map(item => item.webkitGetAsEntry()).filter(Boolean);
        upload(entries.map(entry => entry.name), signal => listDropped(entries, signal), { x: event.x, y: event.y });
    });

    for (const kind of ['files', 'folder']) {
        const input = document.getElementById(kind);
        document.getElementById(`choose-${kind}`).addEventListener('click', () => input.click());
        input.addEventListener('change', () => {
            const items = [...input.files].map(file => ({ path: file.webkitRelativePath || file.name, file }));
            input.value = ''; // the same choice can then be made again
            upload([...new Set(items.map(item => item.path.split('/')[0]))], async () => items);
        });
    }
}
