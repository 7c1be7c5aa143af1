"""What a user does in the browser, for window_in_browser.py. Nothing here depends on where the window draws a thing:
it is driven by its keyboard, and observed by its titles, its clipboard and its files."""
import base64
import hashlib
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from chromium import Chromium
from web_session import Session, until

MODIFIER_BITS = {"Alt": 1, "Ctrl": 2, "Cmd": 4, "Shift": 8}
KEY_CODES = {"Enter": 13, "Escape": 27, "ArrowUp": 38, "ArrowDown": 40, "ContextMenu": 93, "F1": 112, "F12": 123}

# An expression for the blue, green and red of each pixel of a PNG, as SHA-256.
DIGEST_OF_PICTURE = """(async base64 => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), each => each.charCodeAt(0))]));
    const context = new OffscreenCanvas(%d, %d).getContext('2d');
    context.drawImage(picture, 0, 0);
    const rgba = context.getImageData(0, 0, context.canvas.width, context.canvas.height).data;
    const bgr = new Uint8Array(rgba.length / 4 * 3);
    for (let from = 0, to = 0; from < rgba.length; from += 4, to += 3) {
        [bgr[to], bgr[to + 1], bgr[to + 2]] = [rgba[from + 2], rgba[from + 1], rgba[from]];
    }
    return [...new Uint8Array(await crypto.subtle.digest('SHA-256', bgr))];
})('%s')"""


class Page(Chromium):
    session: Session

    def __init__(self, home: Path) -> None:
        super().__init__(home)
        self.downloads = home / "Downloads"
        self._ratio = 1.0
        self._marks = 0
        self.call("Network.disable")  # it would report every message of the WebSocket
        self.call("Runtime.enable")
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)
        self.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(self.downloads))
        self.call("Browser.grantPermissions", permissions=["clipboardReadWrite", "clipboardSanitizedWrite"])

    def open(self, session: Session) -> None:
        self.session = session
        self.value("window.isPrevious = true")
        self.call("Page.navigate", url=session.url)
        until("the page has a picture", lambda: self.value(
            "!window.isPrevious && document.querySelector('#screen canvas')?.width > 0"))

    def open_as(self, language: str, platform: str) -> None:
        """Loads the page again."""
        self.call("Emulation.setUserAgentOverride", userAgent="", acceptLanguage=language, platform=platform)
        self.open(self.session)
        self.settle()

    def resize(self, width: int, height: int, ratio: float) -> None:
        self._ratio = ratio
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=ratio,
                  mobile=False)

    def errors(self) -> list[Any]:
        return [event for event in self.events if event["method"] == "Runtime.exceptionThrown"]

    def texts(self, selector: str) -> list[str]:
        """Of the visible elements."""
        return list(self.value(f"[...document.querySelectorAll({json.dumps(selector)})]"
                               ".filter(each => each.checkVisibility()).map(each => each.textContent)"))

    def wait_for_title(self, part: str) -> None:
        until(f"the title has '{part}'", lambda: part in self.value("document.title"))
        self.settle()

    def wait_for_notice(self, part: str) -> None:
        until(f"the page says '{part}'", lambda: any(part in each for each in self.texts("#notice-text")))

    def shows_screen_exactly(self) -> bool:
        """Whether a screenshot of the browser has the X server's pixels, one for one."""
        screenshot = self.call("Page.captureScreenshot", optimizeForSpeed=True)["data"]
        pixels = self.session.screen_pixels()
        shown = self.value(DIGEST_OF_PICTURE % (*self.session.screen_size(), screenshot))
        return bytes(shown) == hashlib.sha256(pixels).digest()

    def save_screenshot(self, file: Path) -> None:
        file.write_bytes(base64.b64decode(self.call("Page.captureScreenshot")["data"]))

    def settle(self) -> None:
        """Returns when the window has handled all input so far. A move of the mouse marks the end of that input."""
        def has_arrived() -> bool:
            self.call("Input.dispatchMouseEvent", type="mouseMoved", x=mark, y=1)
            return abs(self.session.pointer()[0] - mark * self._ratio) <= 1

        self._marks += 1
        mark = 700 + 10 * (self._marks % 10)
        until("the input has reached the X server", has_arrived)
        self.session.settle()

    def click(self, selector: str) -> None:
        box = until(f"{selector} is shown", lambda: self.value(f"""(element => element?.checkVisibility() &&
            element.getBoundingClientRect().toJSON())(document.querySelector({json.dumps(selector)}))"""))
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, x=box["x"] + box["width"] / 2,
                      y=box["y"] + box["height"] / 2, button="left", clickCount=1)
        until("the keyboard is back", lambda: self.value(
            "document.activeElement.id === 'keys' || document.querySelector('dialog[open]') !== null"))

    def press(self, *shortcuts: str) -> None:
        """Each as in "Ctrl+Shift+P"."""
        for shortcut in shortcuts:
            *modifiers, key = shortcut.split("+")
            event: dict[str, object] = {"key": key, "code": key, "windowsVirtualKeyCode": KEY_CODES.get(key)}
            if len(key) == 1:
                event = {"key": key if "Shift" in modifiers else key.lower(), "windowsVirtualKeyCode": ord(key),
                         "code": ("Digit" if key.isdigit() else "Key") + key}
            # On a Mac, the browser's menu turns Cmd+V into a paste.
            self.call("Input.dispatchKeyEvent", type="rawKeyDown", commands=["paste"] if shortcut == "Cmd+V" else [],
                      modifiers=sum(MODIFIER_BITS[each] for each in modifiers), **event)
            self.call("Input.dispatchKeyEvent", type="keyUp", **event)

    def type(self, text: str) -> None:
        for character in text:
            self.call("Input.dispatchKeyEvent", type="keyDown", key=character, text=character)
            self.call("Input.dispatchKeyEvent", type="keyUp", key=character)

    def type_with_option(self, character: str) -> None:
        """As on a Mac whose layout has it at Option+L."""
        held = MODIFIER_BITS["Alt"]
        self.call("Input.dispatchKeyEvent", type="rawKeyDown", key="Alt", modifiers=held)
        self.call("Input.dispatchKeyEvent", type="keyDown", key=character, code="KeyL", text=character, modifiers=held)
        self.call("Input.dispatchKeyEvent", type="keyUp", key=character, code="KeyL", modifiers=held)
        self.call("Input.dispatchKeyEvent", type="keyUp", key="Alt")

    def compose(self, spelling: str, text: str) -> None:
        """As an input method does: it shows the spelling, and then replaces it."""
        self.call("Input.imeSetComposition", text=spelling, selectionStart=len(spelling), selectionEnd=len(spelling))
        self.call("Input.insertText", text=text)

    def run_command(self, name: str) -> None:
        self.press("Ctrl+P")
        self.type(name)
        self.press("Enter")

    def repeat(self, what: str, action: Callable[[], None], is_done: Callable[[], object]) -> None:
        """For an action that the window ignores until it has read enough."""
        def attempt() -> object:
            action()
            self.settle()
            return is_done()

        until(what, attempt)

    def clipboard_text(self) -> str:
        return str(self.value("navigator.clipboard.readText()"))

    def set_clipboard(self, text: str) -> None:
        self.value(f"navigator.clipboard.writeText({json.dumps(text)})")

    def drop(self, path: Path, at: tuple[int, int] = (600, 400)) -> None:
        data = {"items": [], "files": [str(path)], "dragOperationsMask": 1}
        for kind in ("dragEnter", "dragOver", "drop"):
            self.call("Input.dispatchDragEvent", type=kind, x=at[0], y=at[1], data=data)

    def save_as(self, name: str, open_dialog: Callable[[], None]) -> bytes:
        """Returns what the browser has downloaded."""
        self.repeat("a dialog asks for the name", open_dialog, self.session.has_dialog)
        self.press("Ctrl+A")
        self.type(name)
        self.press("Enter")
        return self.downloaded(name)

    def downloaded(self, name: str) -> bytes:
        """Checks that the file is the one that the window wrote."""
        there, here = self.session.folder / "downloads" / name, self.downloads / name
        until(f"{name} is downloaded unchanged", lambda: here.exists() and here.read_bytes() == there.read_bytes())
        self.settle()
        return here.read_bytes()
