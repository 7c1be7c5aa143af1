#!/usr/bin/python3 -B
"""report_in_browser.py SEGLENS: what a recipient who has only a browser can do with an HTML report."""
import base64
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from chromium import Chromium

SOURCE = Path(__file__).resolve().parents[2]
HOSTILE = "<img src=x onerror=alert(1)><script>document.title='run'</script>"


class Browser(Chromium):
    def open(self, file):
        """Returns every address that the page asked for."""
        self.events.clear()
        self.call("Page.navigate", url=file.as_uri())
        while self.value("document.readyState + location.href") != "complete" + file.as_uri():
            pass
        return [event["params"]["request"]["url"] for event in self.events
                if event.get("method") == "Network.requestWillBeSent"]

    def look(self, width, scheme):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=900, deviceScaleFactor=1, mobile=False)
        self.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])


def check_page(browser, file, pictures):
    assert browser.open(file) == [file.as_uri()]
    assert browser.value("document.querySelectorAll('script, img').length") == 0
    assert HOSTILE in browser.value("document.body.innerText")
    assert browser.value("document.querySelectorAll('svg.timeline').length") >= pictures

    # With everything folded, each link of an incident and of the contents unfolds its section and goes there.
    assert browser.value("document.querySelectorAll('.incident a').length") > 0
    assert browser.value("document.querySelectorAll('nav a').length") > 0
    for link in range(browser.value("document.links.length")):
        assert browser.value(f"""(async () => {{
            document.querySelectorAll('details').forEach(each => each.open = false);
            history.replaceState(null, '', '#');
            const arrived = new Promise(done => window.onhashchange = done);
            document.links[{link}].click();
            await arrived;
            const target = document.querySelector(':target');
            const top = target.getBoundingClientRect().top;
            return target.parentElement.open && top >= 0 && top < innerHeight;
        }})()"""), link
    assert browser.value("""(() => {
        const summary = document.querySelector('details[open] > summary');
        summary.click();
        return !summary.parentElement.open;
    })()""")

    browser.value("document.querySelectorAll('details').forEach(each => each.open = true)")
    colours = set()
    for width, scheme in ((375, "light"), (1500, "dark")):
        browser.look(width, scheme)
        assert browser.value("document.documentElement.scrollWidth <= innerWidth"), width
        colours.add(browser.value("getComputedStyle(document.querySelector('.verdict')).backgroundColor"))
    assert len(colours) == 2, colours


def check_one_sheet(browser: Browser, seglens: str, home: Path) -> None:
    """A short report is only page 1. The steps for a cluster may take further sheets, and are then hidden here."""
    for case, has_many_steps in (("zero-page", False), ("salvage-zeros", False), ("compacted-count", True),
                                 ("rf1-old-copy", True)):
        folder = home / case
        shutil.unpack_archive(SOURCE / f"tests/data/ticket/{case}.tar.xz", folder)
        for language in ("en", "zh_CN"):
            file = home / f"{case}-{language}.html"
            subprocess.run([seglens, "report", folder, "--length", "short", "--lang", language, "-o", file],
                           capture_output=True, check=True)
            browser.open(file)
            if has_many_steps:
                browser.value("document.querySelector('.front + .front')?.remove()")
            pdf = base64.b64decode(browser.call("Page.printToPDF", preferCSSPageSize=True)["data"])
            assert len(re.findall(rb"/Type /Page\b", pdf)) == 1, file.name


def main(seglens):
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        home = Path(name)
        shutil.copytree(SOURCE / "resources/demo", home / "logs")
        result = home / "broker-1.jsonl"
        result.write_bytes(subprocess.run([seglens, "check", "--jsonl", home / "logs"], stdout=subprocess.PIPE).stdout)
        browser = Browser(home)
        try:
            for page, arguments, pictures in (("case", [home / "logs", "--backup", home / "backup"], 1),
                                              ("chinese", [home / "logs/orders-0", "--lang", "zh_CN"], 1),
                                              ("merged", ["--from", result], 0)):
                file = home / f"{page}.html"
                subprocess.run([seglens, "report", *arguments, "--note", HOSTILE, "-o", file], stdout=subprocess.DEVNULL)
                assert name not in file.read_text() or page == "merged", page  # a result has the paths on its host
                check_page(browser, file, pictures)
            check_one_sheet(browser, seglens, home)
        finally:
            browser.close()


if __name__ == "__main__":
    main(sys.argv[1])
