"""An HTTP proxy in front of the S3 server on this host's port 9000, which misbehaves on request.

It listens on port 9001, and with TLS on 9002 if store.pem exists. Each request suffers one of the words
in the file "faults", chosen at random. The methods of all requests are appended to the file "requests".
"""
import http.client
import random
import ssl
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit

Reply = tuple[int, list[tuple[str, str]], bytes]
earlier_reads: dict[str, list[Reply]] = {}
last_attempts: dict[str, float] = {}
last_writes: dict[str, tuple[str, float]] = {}
lock = threading.Lock()


class Proxy(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def answer(self) -> None:
        fault = random.choice(Path("faults").read_text().split() or ["none"])
        with open("requests", "a") as log:
            print(self.command, file=log)
        reply = self.with_fault(fault)
        if reply is None:
            self.close_connection = True
            return
        status, headers, body = reply
        self.send_response(status)
        for name, value in [*headers, ("Content-Length", str(len(body)))]:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_PUT = do_DELETE = answer

    def with_fault(self, fault: str) -> Reply | None:
        path = urlsplit(self.path).path
        headers = {name.lower(): value for name, value in self.headers.items()}
        query = urlsplit(self.path).query
        target = f"{path}?{query}" if query else path
        request = (self.command, target, self.rfile.read(int(headers.get("content-length", 0))), headers)
        match fault:
            case "409" | "500" | "503":
                return int(fault), [], b""
            case "drop-request":
                return None
            case "drop-response":
                forward(*request)
                return None
            case "repeat":
                forward(*request)
            case "repeat-late":
                threading.Timer(random.uniform(0, 10), forward, request).start()
            case "delay":
                time.sleep(random.uniform(0, 8))
            case "100ms":
                time.sleep(0.1)
            case "wrong-clock":
                headers["x-amz-date"] = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(time.time() - 3600))
            case "stale" if self.command == "GET" and path in earlier_reads:
                return random.choice(earlier_reads[path])
            case "unquoted-etags" if '"' in headers.get("if-match", ""):
                return 412, [], b"<Code>PreconditionFailed</Code>"
            case "one-write-a-second" if self.command != "GET" and is_too_soon(path):
                return 429, [], b""
            case "two-sites" if is_unreplicated(path, self.client_address[0]):
                if self.command == "GET":
                    return earlier_reads[path][0]
                return 200, [("ETag", '"other-site"')], b""
        reply = forward(*request)
        if self.command == "PUT" and reply[0] == 200:
            last_writes[path] = self.client_address[0], time.monotonic()
        if self.command == "GET":
            earlier_reads.setdefault(path, []).append(reply)
        # The conditions are signed and cannot be removed, so this only reports success.
        if reply[0] == 412 and fault.removeprefix("ignore-") in headers:
            return 200, [("ETag", '"ignored"')], b""
        return reply

    def log_message(self, format: str, *args: object) -> None:
        """The file "requests" replaces the log."""


def is_too_soon(path: str) -> bool:
    """Cloudflare R2's limit for each object."""
    with lock:
        if time.monotonic() - last_attempts.get(path, 0) < 1:
            return True
        last_attempts[path] = time.monotonic()
        return False


def is_unreplicated(path: str, client: str) -> bool:
    """Each client has its own site, which learns of the other sites' writes after half a second."""
    writer, when = last_writes.get(path, (client, 0))
    return writer != client and time.monotonic() - when < 0.5


def forward(method: str, path: str, body: bytes, headers: dict[str, str]) -> Reply:
    server = http.client.HTTPConnection("127.0.0.1", 9000)
    try:
        server.request(method, path, body, headers)
        response = server.getresponse()
        return response.status, [each for each in response.getheaders() if each[0].lower() == "etag"], response.read()
    finally:
        server.close()


if Path("store.pem").exists():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("store.pem", "store.key")
    secure = ThreadingHTTPServer(("", 9002), Proxy)
    secure.socket = context.wrap_socket(secure.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=secure.serve_forever).start()
ThreadingHTTPServer(("", 9001), Proxy).serve_forever()
