// The tabs of the windows and the list of downloads. Titles and file names come from the user's data, and are only ever
// set as text.
import { words } from './words.js';

const offers = document.getElementById('offers');

function element(tag, properties, ...children) {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...children);
    return made;
}

function downloadLink(number, name) {
    return element('a', { href: `downloads/${number}`, download: '' }, name);
}

function tabOf(link, { id, title, in_front: isInFront }, hasOthers) {
    const activate = element('button', { className: 'title', title, onclick: () => link.send('activate', { id }) }, title);
    activate.setAttribute('aria-current', isInFront);
    const tab = element('div', { className: isInFront ? 'tab front' : 'tab' }, activate);
    if (hasOthers) {
        const onclick = () => link.send('close', { id });
        tab.append(element('button', { className: 'close', title: words.closeWindow, onclick }, '×'));
    }
    return tab;
}

async function listHostTools() {
    const tools = await (await fetch('tools')).json();
    const items = tools.map(({ name, processor }) => element('li', {},
        element('a', { href: `tools/${name}`, download: '' }, name),
        element('p', {}, processor === null ? words[name] : words.staticProgram(processor))));
    if (!tools.some(tool => tool.name === 'seglens')) {
        items.push(element('li', {}, element('p', {}, words.noStaticProgram)));
    }
    document.getElementById('tool-list').replaceChildren(...items);
}

export function setUpBar(link, keyboard) {
    let windows = [];
    const listWindows = () => {
        document.getElementById('tabs').replaceChildren(...windows.map(each => tabOf(link, each, windows.length > 1)));
        document.title = windows.find(each => each.in_front)?.title ?? 'Seglens';
    };
    link.on('windows', message => {
        windows = message.windows;
        listWindows();
    });

    const listTools = () => listHostTools().catch(() => {}); // the link tells of a lost connection
    listTools();
    addEventListener('translated', listTools);
    addEventListener('translated', listWindows);

    link.on('offers', ({ names }) => {
        const items = names.map((name, number) => element('li', {}, downloadLink(number, name)));
        document.getElementById('offer-list').replaceChildren(...items.reverse());
    });
    link.on('download', ({ number }) => downloadLink(number, '').click());
    link.on('showOffers', () => { offers.hidden = false; });
    document.getElementById('show-offers').addEventListener('click', () => { offers.hidden = !offers.hidden; });
    document.getElementById('area').addEventListener('mousedown', () => { offers.hidden = true; }, true);

    // The keyboard belongs to the window, also after a click on the page's own parts.
    document.addEventListener('click', () => keyboard.focus());
    document.getElementById('notice').addEventListener('close', () => keyboard.focus());
}
