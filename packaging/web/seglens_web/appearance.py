"""The window's language and theme. They begin as the browser's, and the page follows what the user then chooses. Both
pass through the window's settings file, because the options --lang and --theme would overrule the window's menus."""
from dataclasses import dataclass
from pathlib import Path

CHINESE = "zh_CN"
LIGHT_THEME = 1  # ui::Theme. Its third value follows the system, and the session's X server has no dark theme.
DARK_THEME = 2


@dataclass(frozen=True)
class Appearance:
    chinese: bool
    dark: bool


def store_appearance(settings: Path, appearance: Appearance) -> None:
    language = CHINESE if appearance.chinese else "en"
    theme = DARK_THEME if appearance.dark else LIGHT_THEME
    settings.parent.mkdir(parents=True, exist_ok=True)
    settings.write_text(f"[General]\nlanguage={language}\ntheme={theme}\n")


def stored_appearance(settings: Path) -> Appearance:
    """Qt replaces the file as a whole, so it is never seen half written."""
    lines = settings.read_text(errors="replace").splitlines()
    return Appearance(chinese=f"language={CHINESE}" in lines, dark=f"theme={DARK_THEME}" in lines)
