// The keyboard. A hidden text field has the focus instead of noVNC's canvas, because only a text field gets the
// browser's input methods, dead keys and paste event. A key takes one of three ways:
//
// - A shortcut, or a key such as Enter, is sent as a key when it goes down.
// - Text is left to the field, and sent when it arrives there: ASCII as keys, the rest through text_input.py.
// - For a paste, the text is sent first, and then the key.
import KeyTable from '../novnc/core/input/keysym.js';
import { getKeysym } from '../novnc/core/input/util.js';
import { readClipboard, sendPaste } from './clipboard.js';

const CONTROL = KeyTable.XK_Control_L;
const SHIFT = KeyTable.XK_Shift_L;
const ALT = KeyTable.XK_Alt_L;
const KEYS_WITHOUT_EFFECT = ['Control', 'Meta', 'Shift', 'Alt', 'AltGraph', 'CapsLock', 'NumLock', 'Dead'];
const INPUT_METHOD_KEY_CODE = 229;

// The X server has a US keyboard, and lets go of Shift for a character that is typed without it there.
const UNSHIFTED = "`1234567890-=[]\\;',./";
const SHIFTED = '~!@#$%^&*()_+{}|:"<>?';

const isMac = navigator.platform.startsWith('Mac');
const isAscii = text => /^[ -~]+$/.test(text);
const isAltGraph = event => !isMac && event.getModifierState('AltGraph');

/** Cmd counts as Ctrl. Windows reports AltGr as Ctrl and Alt. */
const hasControl = event => (event.ctrlKey || event.metaKey) && !isAltGraph(event);

function modifiersOf(event) {
    const isHeld = [[CONTROL, hasControl(event)], [SHIFT, event.shiftKey], [ALT, event.altKey && !isAltGraph(event)]];
    return isHeld.filter(([, held]) => held).map(([keysym]) => keysym);
}

function typesText(event) {
    if ([...event.key].length !== 1 || hasControl(event)) {
        return false;
    }
    if (!event.altKey || isAltGraph(event)) {
        return true;
    }
    // Option types characters on a Mac. With a digit it is the timeline's shortcut, unless the layout has @ or [ there.
    return isMac && (isAscii(event.key) || !event.code.startsWith('Digit'));
}

/** The character that names the key in a shortcut, without Shift. Digits, and letters of other scripts or changed by
 *  Option, go by their place on the keyboard. */
function shortcutCharacter(event) {
    const [, letter, digit] = event.code.match(/^Key(.)$|^Digit(.)$/) ?? [];
    const isAsciiCharacter = event.key.length === 1 && isAscii(event.key);
    return (digit ?? (isAsciiCharacter ? event.key : letter))?.toLowerCase();
}

function keysymOf(event) {
    const character = shortcutCharacter(event);
    if (character === undefined) {
        return getKeysym(event);
    }
    const shifted = SHIFTED[UNSHIFTED.indexOf(character)] ?? character.toUpperCase();
    return (event.shiftKey ? shifted : character).charCodeAt(0);
}

export class Keyboard {
    #link;
    #screen;
    #field = document.getElementById('keys');
    #held = new Set();

    constructor(link, screen) {
        this.#link = link;
        this.#screen = screen;

        const field = this.#field;
        field.addEventListener('keydown', event => this.#onKeyDown(event));
        field.addEventListener('keyup', event => this.#onKeyUp(event));
        field.addEventListener('blur', () => this.#hold([]));
        field.addEventListener('input', event => event.isComposing || this.#sendText());
        field.addEventListener('compositionstart', () => field.classList.add('composing'));
        field.addEventListener('compositionend', () => {
            field.classList.remove('composing');
            this.#sendText();
        });
        field.addEventListener('paste', event => {
            event.preventDefault();
            this.#paste(event.clipboardData.getData('text/plain'), KeyTable.XK_v, [CONTROL]);
        });

        // In the capturing phase, so that the modifiers are sent before noVNC sends the click.
        const area = document.getElementById('area');
        area.addEventListener('mousedown', event => this.#onClick(event), true);
        area.addEventListener('wheel', event => this.#hold(modifiersOf(event)), { capture: true, passive: true });
        this.focus();
    }

    focus() {
        this.#field.focus({ preventScroll: true });
        this.#field.select(); // after a dialog, the field can have the focus without the caret, and then takes no text
    }

    #onClick(event) {
        this.#hold(modifiersOf(event));
        this.focus();

        // An input method shows its candidates at the field, and the last click is the best guess of where the user types.
        this.#field.style.left = `${Math.min(event.clientX, innerWidth - this.#field.offsetWidth)}px`;
        this.#field.style.top = `${event.clientY}px`;
    }

    #onKeyDown(event) {
        if (event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE) {
            return;
        }
        if (KEYS_WITHOUT_EFFECT.includes(event.key)) {
            this.#hold(modifiersOf(event));
            if (event.key === 'Alt') {
                event.preventDefault(); // on Windows, the browser would give the focus to its menu
            }
            return;
        }
        if (typesText(event)) {
            this.#hold(event.shiftKey ? [SHIFT] : []);
            return;
        }

        if (event.key === 'F11' && modifiersOf(event).length === 0) {
            return; // the window fills the page already, so full screen is the browser's job
        }

        const isControlV = hasControl(event) && !event.altKey && shortcutCharacter(event) === 'v';
        const isShiftInsert = event.shiftKey && event.key === 'Insert';
        if ((isControlV && !event.shiftKey) || isShiftInsert) {
            return; // the paste event follows
        }

        event.preventDefault();
        if (isControlV) { // Open Pasted Batch, for which not every browser has a paste event
            readClipboard().then(text => this.#paste(text, KeyTable.XK_V, [CONTROL, SHIFT]));
            return;
        }
        this.#hold(modifiersOf(event));
        this.#screen.sendKey(keysymOf(event));
    }

    #onKeyUp(event) {
        // Only releases. Option may still be down after a character, for which Alt was let go on purpose.
        const stillHeld = modifiersOf(event).filter(keysym => this.#held.has(keysym));
        this.#hold(stillHeld, { altWasTapped: event.key === 'Alt' });
    }

    #sendText() {
        const text = this.#field.value;
        this.#field.value = '';
        if (isAscii(text)) {
            [...text].forEach(character => this.#screen.sendKey(character.charCodeAt(0)));
        } else if (text !== '') {
            this.#link.send('type', { text });
        }
    }

    #paste(text, keysym, modifiers) {
        if (sendPaste(this.#link, text)) {
            this.#hold(modifiers);
            this.#screen.sendKey(keysym);
            this.#hold([]);
        }
    }

    /** Presses and releases modifiers on the X server until exactly these are held. */
    #hold(wanted, { altWasTapped = false } = {}) {
        // Qt gives the focus to its menus when Alt is released with no key in between. That must not follow from
        // Alt+Tab, or from a character typed with Option.
        if (this.#held.has(ALT) && !wanted.includes(ALT) && !altWasTapped) {
            this.#screen.sendKey(KeyTable.XK_Control_R);
        }
        for (const keysym of [CONTROL, SHIFT, ALT]) {
            const isWanted = wanted.includes(keysym);
            if (isWanted !== this.#held.has(keysym)) {
                this.#screen.sendKey(keysym, isWanted);
            }
        }
        this.#held = new Set(wanted);
    }
}
