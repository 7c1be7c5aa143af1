// The page's one dialog. A new notice replaces the one that is shown. One that is the only way on comes back until its
// button is pressed, because there is nothing but an empty screen behind it.
import { words } from './words.js';

const dialog = document.getElementById('notice');
let standing; // { text, buttons }

// Refusing to close is not enough: Chromium lets a page refuse only one Escape after each click.
dialog.addEventListener('cancel', event => isShown(standing) && event.preventDefault());
dialog.addEventListener('close', () => {
    if (standing !== undefined && !dialog.open) {
        show(standing);
    }
});

function isShown(notice) {
    return notice?.buttons[0].isConnected ?? false;
}

function button(label, action) {
    const element = document.createElement('button');
    element.textContent = label;
    element.addEventListener('click', () => {
        if (isShown(standing)) {
            standing = undefined;
        }
        dialog.close();
        action?.();
    });
    return element;
}

function show({ text, buttons }) {
    document.getElementById('notice-text').textContent = text;
    document.getElementById('notice-buttons').replaceChildren(...buttons);
    if (!dialog.open) {
        dialog.showModal();
    }
    buttons[0].focus();
}

/** Without an `action`, the button only closes the notice. With one, it is the only way on, unless `mayCancel`. */
export function showNotice(text, { label = words.ok, action, mayCancel = false } = {}) {
    const notice = { text, buttons: [button(label, action), ...(mayCancel ? [button(words.cancel)] : [])] };
    if (action !== undefined && !mayCancel) {
        standing = notice;
    }
    show(notice);
}
