"""The HTTP server. Every path begins with the secret:

    GET     /, /page/FILE, /novnc/FILE         the page
    GET     /link                              the WebSocket
    POST    /uploads?bytes=&files=             begins an upload, and answers with its number
    PUT     /uploads/N/folder?path=
    PUT     /uploads/N/file?path=&modified=    the time is in milliseconds; &zeros= appends that many to the body
    POST    /uploads/N/drop?left=&top=         ends the upload; 409 if the window can't take it now
    DELETE  /uploads/N
    GET     /downloads/N
    GET     /tools, /tools/NAME                the programs for a broker's host

An upload that does not fit gets 507, with the number of free bytes.
"""
import asyncio
import contextlib
import os
import socket
import urllib.parse
from collections.abc import Awaitable, Callable
from pathlib import Path

from aiohttp import web

from . import guard
from .downloads import Downloads, Offer
from .host_tools import HostTool
from .page_link import PageLink
from .uploads import NoRoom, Uploads

PAGE = Path(__file__).resolve().parents[1] / "page"
CONTENT_TYPES = {".html": "text/html", ".css": "text/css", ".js": "text/javascript"}
UPLOAD_BLOCK_BYTES = 1 << 20
LARGEST_COORDINATE = 0x7FFF

Handler = Callable[[web.Request], Awaitable[web.StreamResponse]]


def files_below(folder: Path, prefix: str) -> dict[str, Path]:
    return {f"{prefix}/{file.relative_to(folder)}": file for file in folder.rglob("*") if file.suffix in CONTENT_TYPES}


def number_in(request: web.Request) -> int:
    return int(request.match_info["number"])


class Routes:
    def __init__(self, secret: str, novnc: Path, link: PageLink, uploads: Uploads, downloads: Downloads,
                 tools: dict[str, HostTool]) -> None:
        self._secret = secret
        self._link = link
        self._uploads = uploads
        self._downloads = downloads
        self._tools = tools
        # A request only selects from this table, and never becomes part of a path.
        self._files = {"": PAGE / "index.html"} | files_below(PAGE, "page")
        for part in ("core", "vendor"):
            self._files |= files_below(novnc / part, f"novnc/{part}")

    async def serve(self, listener: socket.socket) -> asyncio.Server:
        @web.middleware
        async def guarded(request: web.Request, handler: Handler) -> web.StreamResponse:
            guard.check(request, self._secret)
            return await answer_errors(request, handler)

        application = web.Application(middlewares=[guarded])
        application.on_response_prepare.append(add_headers)
        upload = r"/{secret}/uploads/{number:\d+}"
        application.add_routes([
            web.get("/{secret}", self._add_slash),
            web.get("/{secret}/link", self._link.connect),
            web.post("/{secret}/uploads", self._begin_upload),
            web.put(upload + "/folder", self._add_folder),
            web.put(upload + "/file", self._add_file),
            web.post(upload + "/drop", self._drop),
            web.delete(upload, self._discard_upload),
            web.get(r"/{secret}/downloads/{number:\d+}", self._download, allow_head=False),
            web.get("/{secret}/tools", self._list_tools),
            web.get("/{secret}/tools/{name}", self._download_tool, allow_head=False),
            web.get("/{secret}/{name:.*}", self._page_file),
        ])
        runner = web.AppRunner(application, read_bufsize=UPLOAD_BLOCK_BYTES, access_log=None)  # a log shows the secret
        await runner.setup()
        assert runner.server is not None
        return await asyncio.get_running_loop().create_server(runner.server, sock=listener)

    async def _add_slash(self, _: web.Request) -> web.Response:
        raise web.HTTPFound(self._secret + "/")

    async def _page_file(self, request: web.Request) -> web.Response:
        file = self._files[request.match_info["name"]]
        return web.Response(body=file.read_bytes(), content_type=CONTENT_TYPES[file.suffix], charset="utf-8")

    async def _begin_upload(self, request: web.Request) -> web.Response:
        return web.json_response(self._uploads.begin(int(request.query["bytes"]), int(request.query["files"])))

    async def _add_folder(self, request: web.Request) -> web.Response:
        self._uploads.add_folder(number_in(request), request.query["path"])
        return web.Response()

    async def _add_file(self, request: web.Request) -> web.Response:
        await self._uploads.add_file(number_in(request), request.query["path"], int(request.query["modified"]),
                                     request.content.iter_any(), int(request.query.get("zeros", 0)))
        return web.Response()

    async def _drop(self, request: web.Request) -> web.Response:
        left, top = (min(max(int(request.query[name]), 0), LARGEST_COORDINATE) for name in ("left", "top"))
        if not await self._link.drop(await self._uploads.paths_to_drop(number_in(request)), left, top):
            raise web.HTTPConflict()
        self._uploads.keep(number_in(request))
        return web.Response()

    async def _discard_upload(self, request: web.Request) -> web.Response:
        self._uploads.discard(number_in(request))
        return web.Response()

    async def _download(self, request: web.Request) -> web.StreamResponse:
        return await self._send(request, self._downloads.offers[number_in(request)])

    async def _list_tools(self, _: web.Request) -> web.Response:
        return web.json_response([{"name": name, "processor": tool.processor} for name, tool in self._tools.items()])

    async def _download_tool(self, request: web.Request) -> web.StreamResponse:
        return await self._send(request, Offer(self._tools[request.match_info["name"]].path, is_folder=False))

    async def _send(self, request: web.Request, offer: Offer) -> web.StreamResponse:
        if not os.access(offer.path, os.R_OK):
            raise web.HTTPNotFound()

        # Never shown as a page, and never given a Content-Encoding, which the browser would undo.
        name = urllib.parse.quote(os.fsencode(offer.name), safe="")
        response = web.StreamResponse(headers={"Content-Type": "application/octet-stream",
                                               "Content-Disposition": f"attachment; filename*=UTF-8''{name}"})
        await response.prepare(request)
        try:
            async with contextlib.aclosing(self._downloads.content_of(offer)) as content:
                async for block in content:
                    await response.write(block)
        except OSError:
            # Only a broken connection still tells the browser that the file is incomplete.
            if request.transport is not None:
                request.transport.abort()
        return response


async def answer_errors(request: web.Request, handler: Handler) -> web.StreamResponse:
    try:
        return await handler(request)
    except NoRoom as refusal:
        await request.release()  # a browser reads no answer before it has sent the whole file
        return web.json_response(refusal.free_bytes, status=web.HTTPInsufficientStorage.status_code)
    except LookupError:
        raise web.HTTPNotFound() from None
    except (ValueError, OverflowError) as error:
        raise web.HTTPBadRequest(text=str(error)) from None
    except OSError as error:  # such as a name that is too long, or a cancelled upload
        raise web.HTTPBadRequest(text=error.strerror or str(error)) from None


async def add_headers(_: web.Request, response: web.StreamResponse) -> None:
    response.headers.update(guard.RESPONSE_HEADERS)
