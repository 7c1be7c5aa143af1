"""The WebSocket to the page. Binary messages are the VNC protocol, which is passed on. Text messages are JSON objects
with a `kind`; page/link.js is the other end.

Both share one socket because their order matters: Ctrl+V must follow the pasted text, and Enter the typed one. There is
one page at a time, since the screen can have only one size. A new page replaces the previous one.
"""
import asyncio
import contextlib
import dataclasses
from pathlib import Path
from typing import Any

from aiohttp import WSMsgType, web

from .appearance import Appearance
from .clipboard import Clipboard
from .desktop import Desktop
from .downloads import Downloads
from .drop import drop
from .processes import Processes
from .program import BrowserSettings, Program
from .text_input import TextInput
from .uploads import Uploads
from .window_list import WindowList

LARGEST_MESSAGE = 64 << 20  # page/clipboard.js pastes less
BLOCK_BYTES = 1 << 18

Message = dict[str, Any]


class PageLink:
    def __init__(self, processes: Processes, desktop: Desktop, program: Program, uploads: Uploads,
                 downloads: Downloads) -> None:
        self._processes = processes
        self._desktop = desktop
        self._program = program
        self._uploads = uploads
        self._downloads = downloads
        self._windows = WindowList(desktop.x, self._tell_windows)
        self._text_input = TextInput(desktop.x)
        self._clipboard = Clipboard(processes, desktop, lambda copy: self._tell("copied", **dataclasses.asdict(copy)))
        self._one_drop_at_a_time = asyncio.Lock()
        self._page: web.WebSocketResponse | None = None
        self._outbox: asyncio.Queue[Message] = asyncio.Queue()

        program.on_change = self._tell_program
        program.on_appearance = self._tell_appearance
        downloads.on_offer = self._tell_offers
        downloads.on_file_ready = lambda number: self._tell("download", number=number)
        downloads.on_folder_opened = lambda: self._tell("showOffers")

    async def connect(self, request: web.Request) -> web.WebSocketResponse:
        page = web.WebSocketResponse(compress=False, max_msg_size=LARGEST_MESSAGE)  # VNC compresses the screen itself
        await page.prepare(request)
        from_vnc, to_vnc = await asyncio.open_unix_connection(str(self._desktop.vnc_socket), limit=BLOCK_BYTES)
        self._make_current(page)

        senders = [self._processes.in_background(send_screen(from_vnc, page)),
                   self._processes.in_background(send_messages(self._outbox, page))]
        try:
            with contextlib.suppress(ConnectionError):
                async for message in page:
                    if message.type == WSMsgType.BINARY:
                        to_vnc.write(message.data)
                        await to_vnc.drain()
                    elif message.type == WSMsgType.TEXT:
                        await self._obey(message.json())
        finally:
            for sender in senders:
                sender.cancel()
            to_vnc.close()
            if self._page is page:
                self._page = None
                self._uploads.discard_unfinished()
        return page

    async def drop(self, paths: list[Path], left: int, top: int) -> bool:
        """Returns whether the window in front took the files."""
        async with self._one_drop_at_a_time:
            window = self._windows.front()
            with contextlib.suppress(TimeoutError):
                return window is not None and await drop(self._desktop.x, window, paths, left, top)
            return False

    def _make_current(self, page: web.WebSocketResponse) -> None:
        if self._page is not None:
            self._processes.in_background(dismiss(self._page))
            self._uploads.discard_unfinished()
        self._page = page
        self._outbox = asyncio.Queue()
        self._tell_appearance()
        self._tell_program()
        self._tell_windows()
        self._tell_offers()

    async def _obey(self, message: Message) -> None:
        # The X server has VNC's keys and clicks waiting on another socket. It reads them before it answers this.
        self._desktop.x.display.sync()
        self._desktop.x.flush()

        match message:
            case {"kind": "start", "ratio": int(ratio) | float(ratio), "chinese": bool(chinese), "dark": bool(dark),
                  "timeZone": str(time_zone)}:
                self._program.start(BrowserSettings(ratio, Appearance(chinese, dark), time_zone))
                self._desktop.scale_title_bars(self._program.ratio)
            case {"kind": "type", "text": str(text)}:
                await self._text_input.type(text)
            case {"kind": "paste", "text": str(text)}:
                await self._clipboard.put(text)
            case {"kind": "activate", "id": int(window_id)}:
                self._windows.activate(window_id)
            case {"kind": "close", "id": int(window_id)}:
                self._windows.close(window_id)

    def _tell(self, kind: str, **members: object) -> None:
        if self._page is not None:
            self._outbox.put_nowait({"kind": kind, **members})

    def _tell_program(self) -> None:
        self._tell("program", state=self._program.state, ratio=self._program.ratio)

    def _tell_appearance(self) -> None:
        if self._program.appearance is not None:
            self._tell("appearance", **dataclasses.asdict(self._program.appearance))

    def _tell_windows(self) -> None:
        self._tell("windows", windows=[dataclasses.asdict(each) for each in self._windows.windows])

    def _tell_offers(self) -> None:
        self._tell("offers", names=[offer.name for offer in self._downloads.offers])


async def send_screen(from_vnc: asyncio.StreamReader, page: web.WebSocketResponse) -> None:
    with contextlib.suppress(ConnectionError):
        while block := await from_vnc.read(BLOCK_BYTES):
            await page.send_bytes(block)
    await page.close()


async def send_messages(outbox: asyncio.Queue[Message], page: web.WebSocketResponse) -> None:
    with contextlib.suppress(ConnectionError):
        while True:
            await page.send_json(await outbox.get())


async def dismiss(page: web.WebSocketResponse) -> None:
    # By a message, because aiohttp 3.8 drops the close code while another task is reading the socket.
    with contextlib.suppress(ConnectionError):
        await page.send_json({"kind": "replaced"})
    await page.close()
