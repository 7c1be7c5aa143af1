// Connects the parts of the page, and follows the program from its start to its end.
import { setUpBar } from './bar.js';
import { receiveCopy } from './clipboard.js';
import { Keyboard } from './keyboard.js';
import { Link } from './link.js';
import { showNotice } from './notice.js';
import { Screen } from './screen.js';
import { setUpUploads } from './uploads.js';
import { translatePage, words } from './words.js';

// Until the window has started, and tells its own.
const browserAppearance = {
    chinese: navigator.language.startsWith('zh'),
    dark: matchMedia('(prefers-color-scheme: dark)').matches,
};

function showAppearance({ chinese, dark }) {
    translatePage(chinese);
    document.documentElement.classList.toggle('dark', dark);
}

showAppearance(browserAppearance);
const link = new Link();
const screen = new Screen(link);
setUpBar(link, new Keyboard(link, screen));
setUpUploads(screen);
link.on('copied', receiveCopy);
link.on('appearance', showAppearance);

function startProgram() {
    link.send('start', {
        ratio: devicePixelRatio,
        ...browserAppearance,
        timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone ?? '',
    });
}

link.on('program', ({ state, ratio }) => {
    if (state === 'new') {
        startProgram();
    } else if (state === 'running') {
        screen.setRatio(ratio);
    } else {
        showNotice(state === 'closed' ? words.closed : words.failed, { label: words.restart, action: startProgram });
    }
});

link.onClose(({ wasReplaced }) => {
    const action = () => location.reload();
    if (wasReplaced) {
        showNotice(words.replaced, { label: words.takeBack, action });
    } else {
        showNotice(words.disconnected, { label: words.reconnect, action });
    }
});
