"""The command line, and the life of a session from its start to the signal that ends it."""
import argparse
import asyncio
import contextlib
import errno
import secrets
import signal
import socket
import sys
from pathlib import Path

from .desktop import Desktop
from .downloads import Downloads
from .host_tools import host_tools
from .page_link import PageLink
from .processes import Processes, StartError
from .program import Program, usual_state_home
from .routes import Routes
from .session_folder import SessionFolder, session_folder
from .uploads import Uploads

LOOPBACK = "127.0.0.1"
USUAL_PORT = 29000
CONTAINER_DATA = Path("/data")
CONTAINER_BACKUP = Path("/backup")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="seglens-web", description="Serve the window of Seglens to a browser.")
    parser.add_argument("paths", metavar="PATH", nargs="*", type=Path, help="what to open (default: the demo)")
    parser.add_argument("--port", type=int, help=f"default: {USUAL_PORT}, or a free port if that one is in use")
    parser.add_argument("--program", default="seglens-gui", help="the window's program (default: %(default)s)")
    parser.add_argument("--novnc", default="/usr/share/novnc", type=Path, help="noVNC's folder (default: %(default)s)")
    parser.add_argument("--static", default="/usr/lib/seglens-static/seglens", type=Path,
                        help="the static program that the page offers (default: %(default)s)")
    parser.add_argument("--collector", default="/usr/share/seglens/seglens-collect", type=Path,
                        help="the collector that the page offers, with seglens-replay beside it (default: %(default)s)")
    parser.add_argument("--container", action="store_true",
                        help=f"for the image only: listen on all addresses, open {CONTAINER_DATA} if it exists, and "
                             f"keep backups in {CONTAINER_BACKUP}")
    options = parser.parse_intermixed_args()

    if options.port is not None and not 0 <= options.port <= 65535:
        parser.error("--port expects a number up to 65535")
    if options.container and not options.paths and CONTAINER_DATA.exists():
        options.paths = [CONTAINER_DATA]
    return options


def listen(address: str, port: int | None) -> socket.socket:
    try:
        return socket.create_server((address, USUAL_PORT if port is None else port))
    except OSError as error:
        if port is None and error.errno == errno.EADDRINUSE:
            return listen(address, 0)
        raise


def state_home(in_container: bool) -> Path | None:
    """The folder for backups that outlives the session. The image has no /backup, so only a mount provides one."""
    if not in_container:
        return usual_state_home()
    return CONTAINER_BACKUP if CONTAINER_BACKUP.is_dir() else None


async def serve(options: argparse.Namespace, listener: socket.socket, folder: SessionFolder) -> None:
    """Runs until it is cancelled, or the X server ends."""
    async with Processes() as processes:
        desktop = await Desktop.start(processes, folder)
        program = Program(processes, folder, desktop.environment, options.program, options.paths,
                          state_home(options.container))
        uploads = Uploads(folder.uploads)
        downloads = Downloads(processes, folder, program)
        link = PageLink(processes, desktop, program, uploads, downloads)

        # The secret is in the path and not in a cookie, because a browser sends a cookie to every port of the host.
        secret = secrets.token_urlsafe(24)
        routes = Routes(secret, options.novnc, link, uploads, downloads, host_tools(options.static, options.collector))
        with contextlib.closing(await routes.serve(listener)):
            print("Open this address in your browser. Whoever has it controls the session. Ctrl+C ends it.",
                  file=sys.stderr, flush=True)
            print(f"http://{LOOPBACK}:{listener.getsockname()[1]}/{secret}/", flush=True)
            await desktop.ended()
    raise StartError("the X server has ended")


async def serve_until_signal(options: argparse.Namespace) -> None:
    stop = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:  # nohup keeps its effect
            asyncio.get_running_loop().add_signal_handler(number, stop.set)

    # A published port of a container does not lead to its loopback address.
    with listen("0.0.0.0" if options.container else LOOPBACK, options.port) as listener, session_folder() as folder:
        session = asyncio.create_task(serve(options, listener, folder))
        session.add_done_callback(lambda _: stop.set())
        await stop.wait()

        # Cancelled only once, so that a second Ctrl+C does not interrupt the cleanup.
        session.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await session


def main() -> None:
    options = parse_options()
    try:
        for path in (options.novnc / "core/rfb.js", *options.paths):
            path.stat()
        asyncio.run(serve_until_signal(options))
    except (OSError, StartError) as error:
        sys.exit(f"seglens-web: {error}")
