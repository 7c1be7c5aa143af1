#!/usr/bin/python3 -B
"""window_in_browser.py BIN_DIR NOVNC_DIR: the window in headless Chromium, served by packaging/web on loopback.

The first session is that of `packaging/dev web`, and tries all that a user does in the page. The second runs as the
image does: as an unknown user with a read-only root, if this test may arrange that, and with no lasting folder for
backups. It is killed, and the third must clean up after it.
"""
import contextlib
import io
import json
import os
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path

from web_page import Page
from web_session import Session, until

SOURCE = Path(__file__).resolve().parents[2]
DEMO = SOURCE / "resources/demo"
FAULTY_INDEX = "orders-0/00000000000000001700.index"
COLLECTOR = SOURCE / "packaging/seglens-collect"
PREALLOCATED_BYTES = 10 << 20
BAR_HEIGHT = 32
LEAST_WINDOW_WIDTH = 900
PAGE_KEYS = (1, 2, 3, 5, 7, 8, 9)  # with Ctrl; ui/window/view_registry.cpp
UNKNOWN_USER = 54321
MARKUP = "<img src=x onerror=document.body.remove()>"

STACK_TRACE = """[2025-11-28 09:00:01,234] ERROR [ReplicaManager broker=1] Error processing fetch operation on partition
org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record overhead (14)
\tat org.apache.kafka.common.record.FileLogInputStream.nextBatch(FileLogInputStream.java:81)
\tat org.apache.kafka.common.record.FileRecords.searchForOffsetWithSize(FileRecords.java:303)
"""


def contents(folder: Path) -> dict[Path, bytes | None]:
    return {path.relative_to(folder): path.read_bytes() if path.is_file() else None for path in folder.rglob("*")}


def file_times(folder: Path) -> dict[Path, int]:
    return {path.relative_to(folder): path.stat().st_mtime_ns for path in folder.rglob("*") if path.is_file()}


def copy_of_demo(folder: Path) -> Path:
    """Each file gets a time of its own, in whole milliseconds as a browser knows it."""
    shutil.copytree(DEMO, folder)
    for number, file in enumerate(sorted(folder.rglob("*"))):
        os.utime(file, ns=(0, (1_700_000_000_000 + 1001 * number) * 1_000_000))
    return folder


def uploaded(session: Session, name: str) -> Path:
    [path] = [each for each in session.folder.glob("uploads/*/*") if each.name == name]
    return path


def ask_about(page: Page, path: Path, at: tuple[int, int] = (600, 400)) -> None:
    """Drops it on an open case."""
    page.drop(path, at)
    until("the window asks what to do with the files", lambda: page.session.has_dialog() or page.texts("#notice"))
    assert page.texts("#notice-text") == []
    page.settle()


def drop_on_open_case(page: Page, path: Path, *, join: bool) -> None:
    ask_about(page, path)
    page.type("a" if join else "o")  # the letters of the buttons
    until("the upload has ended", lambda: not page.texts("#upload"))
    page.settle()


def open_report_dialog(page: Page) -> None:
    page.repeat("the report's dialog opens", lambda: page.press("Ctrl+Shift+R"), page.session.has_dialog)


def saved_plan(page: Page, name: str) -> str:
    """Plans the rebuild of the open partition's indexes, and returns the preconditions that fail."""
    # F12 does nothing before the partition is read, and the dialog is the sign that it is.
    open_report_dialog(page)
    page.press("Escape")
    page.settle()

    page.press("F12")
    plan = json.loads(page.save_as(name, lambda: page.run_command("Save Plan")))
    return " ".join(line["sentence"] for line in plan["preflight"] if not line["ok"])


def repair(page: Page, log_dir: Path) -> None:
    faulty = (DEMO / FAULTY_INDEX).read_bytes()
    page.repeat("the index is rebuilt", lambda: page.press("Ctrl+Enter"),
                lambda: (log_dir / FAULTY_INDEX).read_bytes() != faulty)


def check_size_and_sharpness(page: Page, ratio: int) -> None:
    """`ratio` is the one with which the window has started."""
    assert page.session.least_window_width() == LEAST_WINDOW_WIDTH * ratio
    for width, height in ((1001, 601), (1100, 700)):
        page.resize(width, height, ratio)
        size = (width * ratio, (height - BAR_HEIGHT) * ratio)
        until(f"screen and window have {size} pixels",
              lambda: page.session.screen_size() == page.session.window_size() == size)
        until(f"the page shows each pixel at the ratio {ratio}", page.shows_screen_exactly)


def check_keyboard_and_clipboard(page: Page) -> None:
    page.open_as("en", "MacIntel")
    page.set_clipboard(STACK_TRACE)
    page.press("Ctrl+G", "Cmd+V")
    page.settle()
    for select_all_then_copy in ("ArrowUp", "ArrowDown"):
        page.press("ContextMenu")
        until("the explanation's menu opens", page.session.has_menu)
        page.press(select_all_then_copy, "Enter")
        page.settle()
    until("the explanation is copied", lambda: "A batch has an invalid length" in page.clipboard_text())
    page.press("F1")

    # More different characters than the X server has free keys, between ASCII, and with no pause for the window.
    chinese = "".join(map(chr, range(0x4E00, 0x4E00 + 3 * 60, 3)))
    page.press("Ctrl+G")
    page.type("key:A-1 ")
    page.compose("ding", chinese)
    page.type('Z"~')
    page.compose("biao", "订单Üß😀")
    page.type("é.")
    page.type_with_option("@")
    page.type("!")
    page.press("Cmd+A", "Cmd+C")
    until("the typed text is copied", lambda: page.clipboard_text() == f'key:A-1 {chinese}Z"~订单Üß😀é.@!')
    page.press("Escape")

    assert page.value("""document.getElementById('keys').dispatchEvent(
        new KeyboardEvent('keydown', {key: 'F11', code: 'F11', cancelable: true}))"""), "the browser does not get F11"

    page.press("Ctrl+Alt+C")
    until("the picture is copied", lambda: page.value("""navigator.clipboard.read().then(async ([item]) =>
        item.types.includes('image/png') && (await createImageBitmap(await item.getType('image/png'))).width > 500)
        .catch(() => false)"""))


def check_downloads(page: Page) -> None:
    open_report_dialog(page)
    page.press("Enter")
    assert b"idx-positions-not-increasing" in page.downloaded("orders-0-report.html")

    page.press("Ctrl+1")
    findings = page.save_as("订单 findings.json", lambda: page.press("Ctrl+E"))
    assert "idx-positions-not-increasing" in json.dumps(json.loads(findings))

    # A folder, as Scrub makes one, becomes an archive.
    made = copy_of_demo(page.session.folder / "downloads" / MARKUP)
    page.click("#show-offers")
    until("the folder is offered by its name", lambda: page.texts("#offer-list a")[0] == MARKUP + ".tar.gz")
    page.click("#offer-list a")
    [downloaded] = until("the folder is downloaded", lambda: list(page.downloads.glob("*.tar.gz")))
    with tarfile.open(downloaded) as archive:
        index = archive.extractfile(f"{made.name}/{FAULTY_INDEX}")
        assert index is not None and index.read() == (DEMO / FAULTY_INDEX).read_bytes()

    assert page.texts("#tool-list a") == ["seglens", "seglens-collect", "seglens-replay"]
    assert f"Linux on {os.uname().machine} " in page.texts("#tool-list p")[0]
    page.click("#tool-list li:nth-child(2) a")
    collector = page.downloads / COLLECTOR.name
    until("the collector is here", lambda: collector.exists() and collector.read_bytes() == COLLECTOR.read_bytes())
    page.click("#show-offers")


def check_drop_on_each_page(page: Page, work: Path) -> None:
    """tst_window_drops.cpp finds each part that could claim a drop. Here are two heights of each page."""
    note = work / "note.txt"
    note.write_text("dropped")
    for number in PAGE_KEYS:
        page.press(f"Ctrl+{number}")
        page.settle()
        for height in (300, 400):
            ask_about(page, note, (600, height))
            page.press("Escape")
            until("the question is gone", lambda: not page.session.has_dialog() and not page.texts("#upload"))
            page.settle()
    page.press("Ctrl+1")


def check_saved_case(page: Page, work: Path) -> None:
    """The open case consists of two uploads."""
    title = page.value("document.title")
    page.repeat("a dialog asks for the name", lambda: page.press("Ctrl+S"), page.session.has_dialog)
    page.press("Enter")
    [saved] = until("the case is downloaded", lambda: list(page.downloads.glob("*.seglens")))
    content = page.downloaded(saved.name)
    assert b'"server.log"' in content and b"uploads" not in content, content

    # It replaces another case, and asks nothing.
    drop_on_open_case(page, shutil.copytree(DEMO / "prices-0", work / "other-0"), join=False)
    page.wait_for_title("other-0")
    page.drop(saved)
    page.wait_for_title(title)
    assert not page.session.has_dialog()


def check_uploads(page: Page, work: Path) -> None:
    session = page.session
    folder = copy_of_demo(work / "broker 一")
    (folder / "empty-0").mkdir()
    active_index = max(folder.glob("orders-0/*.index"))
    os.truncate(active_index, PREALLOCATED_BYTES)
    os.utime(active_index, times=(0, 1_700_000_000))
    page.value("""window.progressTexts = [];
        new MutationObserver(changes => progressTexts.push(...changes.map(each => each.addedNodes[0].data)))
            .observe(document.getElementById('upload-text'), {childList: true})""")
    drop_on_open_case(page, folder, join=False)
    page.wait_for_title(folder.name)
    assert contents(uploaded(session, folder.name)) == contents(folder)
    assert file_times(uploaded(session, folder.name)) == file_times(folder)
    _, first, *_, last = page.value("progressTexts")
    total = first.removeprefix("Uploading: 0 B of ")
    assert last == f"Uploading: {total} of {total}", (first, last)
    sent_index = uploaded(session, folder.name) / active_index.relative_to(folder)
    assert sent_index.stat().st_blocks * 512 < PREALLOCATED_BYTES / 10, "the zeros were uploaded"

    # What joins the case is in the case's report.
    (work / "server.log").write_text(STACK_TRACE)
    drop_on_open_case(page, work / "server.log", join=True)
    check_saved_case(page, work)
    open_report_dialog(page)

    # An upload that ends while a dialog is open waits for the user.
    with tarfile.open(work / f"{MARKUP}.tar.gz", "w:gz") as archive:
        archive.add(DEMO, "logs")
    page.drop(work / f"{MARKUP}.tar.gz")
    page.wait_for_notice(f"{MARKUP}.tar.gz was uploaded")
    page.click("#notice button")
    before = set(page.downloads.iterdir())
    page.press("Enter")
    [report] = until("the report is downloaded", lambda: set(page.downloads.glob("*.html")) - before)
    assert b"CorruptRecordException" in page.downloaded(report.name)
    assert b"idx-positions-not-increasing" in page.downloaded(report.name)  # the fault in the demo's files

    page.run_command("Close")
    until("the case is closed", lambda: page.value("document.title") == "Seglens")
    page.click("#upload-open")
    page.wait_for_title(MARKUP)
    assert MARKUP in page.texts(".tab .title")[0]
    assert page.value("document.querySelectorAll('img').length") == 0


def check_upload_limits(page: Page, work: Path) -> None:
    session = page.session
    before = contents(session.folder / "uploads")
    with (work / "huge.log").open("wb") as sparse:
        sparse.truncate(shutil.disk_usage(work).total + 1)
    page.drop(work / "huge.log")
    page.wait_for_notice("huge.log was not uploaded. It needs")
    page.click("#notice button")
    (work / "huge.log").unlink()

    # A log directory as Safari lists it.
    page.value("void Object.defineProperty(navigator, 'vendor', {value: 'Apple Computer, Inc.', configurable: true})")
    page.drop(shutil.copytree(DEMO, work / "safari", ignore=shutil.ignore_patterns(".*")))
    page.wait_for_notice("Upload an archive of the folder")
    page.click("#notice button")
    page.value("delete navigator.vendor")

    half = bytes(range(256)) * 4096
    number = int(session.ask("POST", session.path(f"uploads?bytes={2 * len(half)}&files=1"))[1])
    with contextlib.closing(session.connect()) as connection:
        connection.putrequest("PUT", session.path(f"uploads/{number}/file?path=slow.log&modified=0"))
        connection.putheader("Content-Length", str(2 * len(half)))
        connection.endheaders(half)
        arriving = session.folder / f"uploads/{number}/slow.log"
        until("the first half is on the disk",
              lambda: arriving.exists() and arriving.stat().st_size >= len(half) - io.DEFAULT_BUFFER_SIZE)
    assert session.ask("DELETE", session.path(f"uploads/{number}"))[0] == 200
    assert contents(session.folder / "uploads") == before


def check_windows_and_restart(page: Page) -> None:
    title = page.value("document.title")
    page.run_command("New Window")
    until("there are two tabs", lambda: page.texts(".tab .title") == [title, "Seglens"])
    page.wait_for_title("Seglens")
    page.click(".tab .title")
    until("the first window is in front", lambda: page.value("document.title") == title)

    # A reload shows the same windows, in their language and not in the browser's.
    page.open_as("zh-CN", "Win32")
    until("the tabs are back", lambda: page.texts(".tab .title") == [title, "Seglens"])
    assert page.texts("#show-offers") == ["Downloads"]
    page.open_as("en", "Linux x86_64")
    page.click(".tab:last-child .close")
    until("one tab is left", lambda: page.texts(".tab .title") == [title])

    # A second page takes the session over, and the first can take it back.
    page.value("window.other = new WebSocket(location.href.replace('http', 'ws') + 'link')")
    page.wait_for_notice("shown in another tab")
    page.open_as("en", "Linux x86_64")

    page.run_command("Quit")
    page.wait_for_notice("Seglens was closed")
    for _ in range(3):  # the browser lets a page refuse the first one
        page.press("Escape")
        page.wait_for_notice("Seglens was closed")
    page.value("import('./page/notice.js').then(({showNotice}) => showNotice('Another notice'))")
    page.click("#notice button")
    page.wait_for_notice("Seglens was closed")
    page.click("#notice button")
    page.wait_for_title("orders-0")


def check_page_follows_window(page: Page) -> None:
    def ground() -> str:
        return str(page.value("getComputedStyle(document.body).backgroundColor"))

    light = ground()
    page.run_command("Dark")
    until("the bar is dark", lambda: ground() != light)
    page.run_command("Light")
    until("the bar is light", lambda: ground() == light)

    page.press("Ctrl+P")
    page.compose("jian", "简体中文")
    page.press("Enter")
    until("the bar is in Chinese", lambda: page.texts("#show-offers") == ["下载"])
    until("the tools are too", lambda: "静态程序" in page.value("document.getElementById('tool-list').textContent"))
    page.run_command("English")
    until("the bar is in English", lambda: page.texts("#show-offers") == ["Downloads"])


def check_refusals(session: Session) -> None:
    port = int(session.url.split(":")[2].split("/")[0])
    assert session.listening_addresses() == [f"0100007F:{port:04X}"], session.listening_addresses()

    own = {"Origin": f"http://127.0.0.1:{port}"}
    upgrade = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
               "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA=="}
    assert session.ask("GET", session.path("page/main.js"), own)[0] == 200
    for path in ("/", "/page/main.js", "/link", "/wrong/", "/wrong/link", "/%C3%A9/", session.path("")[:-2] + "/"):
        assert session.ask("GET", path, own | upgrade)[0] == 403, path
    for origin in ("null", "http://example.invalid", f"http://127.0.0.1:{port + 1}"):
        assert session.ask("GET", session.path("link"), {"Origin": origin} | upgrade)[0] == 403, origin
        assert session.ask("POST", session.path("uploads?bytes=1&files=1"), {"Origin": origin})[0] == 403, origin
    for path in ("page/../openbox.xml", "page/%2e%2e/openbox.xml", "novnc/core/..%2Fvnc.html"):
        assert session.ask("GET", session.path(path))[0] == 403, path

    number = int(session.ask("POST", session.path("uploads?bytes=1&files=1"))[1])
    outside = session.folder / "outside"
    for path in ("../../outside", "a/../../../outside", "..%2F..%2Foutside", str(outside)):
        assert session.ask("PUT", session.path(f"uploads/{number}/file?modified=0&path={path}"))[0] == 400, path
    assert not outside.exists()


def check_upload_is_not_repaired(page: Page, work: Path) -> None:
    drop_on_open_case(page, shutil.copytree(DEMO / "orders-0", work / "sent-0"), join=False)
    page.wait_for_title("sent-0")
    assert "is an uploaded copy" in saved_plan(page, f"{work.name}.json")
    page.press("Ctrl+Enter")
    page.settle()
    page.press("Ctrl+1")  # the plan would take the next drop for a copy of a replica
    page.settle()


@contextlib.contextmanager
def running(page: Page, command: list[str | Path], temporary: Path, state_home: Path) -> Iterator[Session]:
    session = Session(command, temporary, XDG_STATE_HOME=str(state_home))
    try:
        page.open(session)
        page.wait_for_title("orders-0")
        yield session
    except AssertionError:
        picture = SOURCE / "build/window_in_browser.png"
        with contextlib.suppress(OSError):
            page.save_screenshot(picture)
            print(f"The page at the failure: {picture}")
        raise
    finally:
        session.stop()


def own_session(page: Page, launcher: list[str | Path], work: Path) -> None:
    data, backups = copy_of_demo(work / "data"), work / "backups"
    with running(page, [*launcher, data / "orders-0"], work / "tmp", backups) as session:
        check_size_and_sharpness(page, ratio=1)
        check_keyboard_and_clipboard(page)
        check_downloads(page)
        check_drop_on_each_page(page, work)
        assert saved_plan(page, "plan.json") == ""
        repair(page, data)
        until("the repair has ended", lambda: '"done"' in next(backups.glob("seglens/*/journal.json")).read_text())

        check_upload_is_not_repaired(page, work / "first")
        check_uploads(page, work)
        check_upload_limits(page, work)
        check_windows_and_restart(page)
        check_page_follows_window(page)
        check_refusals(session)

        assert session.stop(signal.SIGINT) == 0
        assert session.processes() == {}
        assert contents(work / "tmp") == {}
        assert list(backups.glob("seglens/*/journal.json")), "the backup has not outlived the session"
        page.wait_for_notice("connection to Seglens was lost")


def as_in_image(work: Path) -> list[str | Path]:
    """The beginning of a command. Gives `work` to the user who runs it."""
    if os.geteuid() != 0:
        print("Without root, the second session runs as this user.")
        return []
    subprocess.run(["chown", "-R", f"{UNKNOWN_USER}:{UNKNOWN_USER}", work / "tmp", work / "mounted"], check=True)
    as_user: list[str | Path] = ["setpriv", f"--reuid={UNKNOWN_USER}", f"--regid={UNKNOWN_USER}", "--clear-groups"]
    read_only: list[str | Path] = ["unshare", "--mount", "sh", "-ec",
                                   'mount --bind /tmp /tmp; mount -o remount,bind,ro /; exec "$@"', "-"]
    if subprocess.run([*read_only, "true"]).returncode != 0:
        print("Mounting is not allowed here, so the root stays writable.")
        return as_user
    return read_only + as_user


def image_sessions(page: Page, launcher: list[str | Path], work: Path) -> None:
    mounted = copy_of_demo(work / "mounted")
    launcher = as_in_image(work) + launcher
    no_backups = Path(os.devnull)
    page.resize(1000, 640, 2)
    with running(page, [*launcher, mounted / "orders-0"], work / "tmp", no_backups) as killed:
        check_size_and_sharpness(page, ratio=2)
        assert "would be deleted when this session ends" in saved_plan(page, "mounted.json")
        page.press("Ctrl+Enter")
        page.press("Escape")  # leaves the plan
        page.settle()
        check_upload_is_not_repaired(page, work / "second")
        killed.stop(signal.SIGKILL)
        until("the processes of the killed launcher have ended", lambda: not killed.processes())
        assert contents(mounted) == contents(DEMO)
        assert contents(uploaded(killed, "sent-0")) == contents(DEMO / "orders-0")

    page.resize(1000, 640, 1)
    with running(page, launcher, work / "tmp", no_backups) as session:
        assert not killed.folder.exists()
        assert saved_plan(page, "demo.json") == ""
        repair(page, session.folder / "cache/seglens/demo")


def install(programs: Path, novnc: Path, prefix: Path) -> list[str | Path]:
    """Where any user can read it, unlike a checkout. Returns the launcher's command."""
    shutil.copytree(SOURCE / "packaging/web", prefix / "web")
    shutil.copytree(novnc, prefix / "novnc")
    shutil.copytree(DEMO, prefix / "share/seglens/demo")
    (prefix / "bin").mkdir()
    shutil.copy(programs / "seglens-gui", prefix / "bin")
    shutil.copy(COLLECTOR, prefix)
    shutil.copy(SOURCE / "packaging/seglens-replay", prefix)
    shutil.copy("/bin/true", prefix / "seglens")  # of the static program, the launcher reads only the processor
    subprocess.run(["chmod", "-R", "a+rX", prefix.parent], check=True)
    return [prefix / "web/seglens-web", "--port=0", f"--program={prefix}/bin/seglens-gui", f"--novnc={prefix}/novnc",
            f"--static={prefix}/seglens", f"--collector={prefix}/seglens-collect"]


def main(programs: Path, novnc: Path) -> None:
    with tempfile.TemporaryDirectory(dir="/tmp", ignore_cleanup_errors=True) as name:
        work = Path(name)
        launcher = install(programs, novnc, work / "installed")
        (work / "tmp").mkdir()
        with contextlib.closing(Page(work / "browser")) as page:
            page.resize(1200, 800, 1)
            own_session(page, launcher, work)
            image_sessions(page, launcher, work)
            assert page.errors() == [], page.errors()


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
