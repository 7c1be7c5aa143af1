"""seglens-gui itself. It starts when the first page connects, and again whenever the user asks for it after Quit."""
import asyncio
import contextlib
import os
import re
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from .appearance import Appearance, store_appearance, stored_appearance
from .processes import Processes
from .session_folder import SessionFolder

OWN_PROGRAMS = Path(__file__).resolve().parents[1] / "bin"
SECONDS_BETWEEN_LOOKS = 0.25
LEAST_RATIO = 1.0  # Qt draws wrongly below it
MOST_RATIO = 4.0

State = Literal["new", "running", "closed", "failed"]


@dataclass(frozen=True)
class BrowserSettings:
    ratio: float  # pixels of the display for each CSS pixel
    appearance: Appearance
    time_zone: str


def usual_state_home() -> Path | None:
    """The same as outside a browser, so that `seglens undo` finds a repair after the session."""
    candidates = (os.environ.get("XDG_STATE_HOME", ""), os.path.expanduser("~/.local/state"))
    return next((Path(each) for each in candidates if each.startswith("/")), None)


def can_write_below(folder: Path) -> bool:
    existing = next(each for each in (folder, *folder.parents) if os.path.exists(each))
    return os.access(existing, os.W_OK | os.X_OK)


class Program:
    def __init__(self, processes: Processes, folder: SessionFolder, environment: dict[str, str], program: str,
                 paths: list[Path], state_home: Path | None) -> None:
        self.state: State = "new"
        self.ratio = 1.0
        self.appearance: Appearance | None = None  # until the first start
        self.on_change: Callable[[], None] = lambda: None
        self.on_appearance: Callable[[], None] = lambda: None
        self._processes = processes
        self._folder = folder
        self._pid: int | None = None
        self._command = [os.path.abspath(program) if "/" in program else program]
        self._command += [str(path.absolute()) for path in paths] or ["--demo"]

        # Without a lasting place, backups go into the session's folder. The window then repairs only what is deleted
        # with them, such as the demo: see SEGLENS_SESSION_DIR in core/change/preflight.cpp.
        if state_home is None or not can_write_below(state_home / "seglens"):
            state_home = folder.root / "state"
        self._environment = environment | {
            "PATH": f"{OWN_PROGRAMS}:{environment['PATH']}",
            "SEGLENS_SESSION_DIR": str(folder.root),
            "XDG_STATE_HOME": str(state_home),
            "QT_QPA_PLATFORM": "xcb",
            "QT_XCB_GL_INTEGRATION": "none",
        }

    def start(self, browser: BrowserSettings) -> None:
        if self.state == "running":
            return
        if self.state == "new":
            self._adopt(browser)

        # The ratio holds until the program ends. Qt 6.4 can be told a new one, but then paints only a part of a window.
        self.ratio = min(max(browser.ratio, LEAST_RATIO), MOST_RATIO)
        self._environment["QT_SCALE_FACTOR"] = str(self.ratio)
        self._set_state("running")
        self._processes.in_background(self._run())

    def open_files(self) -> set[str]:
        files = set()
        if self._pid is not None:
            with contextlib.suppress(OSError):  # the program has just ended
                for descriptor in Path(f"/proc/{self._pid}/fd").iterdir():
                    with contextlib.suppress(OSError):  # the file has just been closed
                        files.add(os.readlink(descriptor))
        return files

    def _adopt(self, browser: BrowserSettings) -> None:
        settings = Path(self._environment["XDG_CONFIG_HOME"]) / "seglens/seglens.conf"
        store_appearance(settings, browser.appearance)
        self._processes.in_background(self._watch_appearance(settings))

        if re.fullmatch(r"[A-Za-z][A-Za-z0-9/_+-]*", browser.time_zone):
            self._environment["TZ"] = browser.time_zone

    async def _watch_appearance(self, settings: Path) -> None:
        while True:
            with contextlib.suppress(OSError):  # the page then stays as it is
                if (appearance := stored_appearance(settings)) != self.appearance:
                    self.appearance = appearance
                    self.on_appearance()
            await asyncio.sleep(SECONDS_BETWEEN_LOOKS)

    async def _run(self) -> None:
        process = await self._processes.start(*self._command, env=self._environment, cwd=self._folder.downloads,
                                              stdout=sys.stderr)
        self._pid = process.pid
        status = await process.wait()
        self._pid = None
        self._set_state("closed" if status == 0 else "failed")

    def _set_state(self, state: State) -> None:
        self.state = state
        self.on_change()
