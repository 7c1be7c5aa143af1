"""Files from the browser. An upload is what was dropped at once. The page announces its size, sends the files one by
one, and then has it dropped on the window. Each upload has a folder of its own, so equal names do not collide."""
import asyncio
import errno
import itertools
import os
import shutil
from collections.abc import AsyncIterable
from pathlib import Path

BYTES_PER_FILE = 4096  # a file takes up to one block more than its size
LARGEST_INDEX_BYTES = 1 << 31
SPARE_BYTES = 64 << 20  # for the window's reports and settings
SAVED_CASE_SUFFIX = ".seglens"  # ui::kSavedCaseSuffix


class NoRoom(Exception):
    def __init__(self, free_bytes: int) -> None:
        self.free_bytes = free_bytes


def link_missing(sources: list[Path], folder: Path) -> None:
    """Hard links take no room, and unlike symbolic ones they do not lead out of the folder."""
    for source in sources:
        for path in source.iterdir():
            link = folder / path.name
            if link.exists() or path.name.lower().endswith(SAVED_CASE_SUFFIX):
                continue
            try:
                if path.is_dir():
                    shutil.copytree(path, link, copy_function=os.link)
                else:
                    os.link(path, link)
            except OSError:  # a part of a log dir would look damaged; without it, the window asks where it is
                shutil.rmtree(link, ignore_errors=True)


class Uploads:
    """A method raises KeyError for an unknown upload, and ValueError for a path that could leave its folder."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._numbers = itertools.count(1)
        self._unfinished: dict[int, Path] = {}
        self._kept: list[Path] = []

    def begin(self, size: int, file_count: int) -> int:
        room = self._free_bytes() - file_count * BYTES_PER_FILE
        if size > room:
            raise NoRoom(max(room, 0))
        number = next(self._numbers)
        self._unfinished[number] = self._root / str(number)
        self._unfinished[number].mkdir()
        return number

    def add_folder(self, number: int, path: str) -> None:
        """An empty partition directory means something to a check, so folders are sent too."""
        self._place(number, path).mkdir(parents=True, exist_ok=True)

    async def add_file(self, number: int, path: str, modified_ms: int, content: AsyncIterable[bytes],
                       zeros_at_end: int) -> None:
        """The zeros are not part of `content`, and take no room."""
        if not 0 <= zeros_at_end <= LARGEST_INDEX_BYTES:
            raise ValueError(f"no index ends in {zeros_at_end} zeros")
        place = self._place(number, path)
        try:
            place.parent.mkdir(parents=True, exist_ok=True)
            with place.open("xb") as file:
                async for block in content:
                    await asyncio.to_thread(file.write, block)  # a slow disk must not hold up the screen
                file.truncate(file.tell() + zeros_at_end)
        except OSError as error:
            if error.errno not in (errno.ENOSPC, errno.EDQUOT):
                raise
            self.discard(number)
            raise NoRoom(self._free_bytes()) from error

        # Seglens judges retention and copies of running brokers by these times.
        os.utime(place, ns=(modified_ms * 1_000_000, modified_ms * 1_000_000))

    async def paths_to_drop(self, number: int) -> list[Path]:
        """A saved case expects its files beside it. So it gets the earlier uploads there, the latest of each name."""
        folder = self._unfinished[number]
        paths = sorted(folder.iterdir())
        saved_cases = [path for path in paths if path.name.lower().endswith(SAVED_CASE_SUFFIX)]
        if saved_cases:
            await asyncio.to_thread(link_missing, self._kept[::-1], folder)
        return saved_cases or paths

    def keep(self, number: int) -> None:
        """The window has the files now, so they stay as they are until the session ends."""
        if folder := self._unfinished.pop(number, None):
            self._kept.append(folder)

    def discard(self, number: int) -> None:
        if folder := self._unfinished.pop(number, None):
            shutil.rmtree(folder, ignore_errors=True)

    def discard_unfinished(self) -> None:
        for number in list(self._unfinished):
            self.discard(number)

    def _free_bytes(self) -> int:
        return max(shutil.disk_usage(self._root).free - SPARE_BYTES, 0)

    def _place(self, number: int, path: str) -> Path:
        names = path.split("/")
        if any(name in ("", ".", "..") or "\0" in name for name in names):
            raise ValueError(f"not a relative path: {path!r}")
        return self._unfinished[number].joinpath(*names)
