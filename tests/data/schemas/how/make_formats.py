"""Writes ../formats.tar.zst, and the manual's example in resources/cases. Needs `pip install msgpack cbor2 pymongo`,
and in CLASSPATH the jars of connect-json, connect-mirror, connect-mirror-client and debezium-core with their
dependencies.

Real serializers encode the records, and expected/TOPIC.json has what they were given, as Seglens should show it.
"""
import datetime as dt
import decimal
import gzip
import json
import pathlib
import struct
import subprocess
import tempfile
import uuid
from collections.abc import Sequence
from typing import Any

import bson
import cbor2
import msgpack

Headers = Sequence[tuple[str, bytes]]
Record = tuple[bytes, bytes, Headers, Any]  # the key, the value, the headers, and what Seglens should show

here = pathlib.Path(__file__).resolve().parent
root = pathlib.Path(tempfile.mkdtemp())
topics: dict[str, list[Record]] = {}


def add(topic: str, key: bytes, value: bytes, expected: Any, headers: Headers = ()) -> None:
    topics.setdefault(topic, []).append((key, value, headers, expected))


def varint(n: int) -> bytes:
    n, out = (n << 1) ^ (n >> 63), b""
    while n > 127:
        n, out = n >> 7, out + bytes([n & 127 | 128])
    return out + bytes([n])


def sized(data: bytes | None) -> bytes:
    return varint(-1) if data is None else varint(len(data)) + data


def batch(records: list[Record]) -> bytes:
    body = struct.pack(">hiqqqhii", 0, len(records) - 1, 1767225600000, 1767225600000, -1, -1, -1, len(records))
    for i, (key, value, headers, _) in enumerate(records):
        body += sized(b"\0\0" + varint(i) + sized(key) + sized(value) + varint(len(headers)) +
                      b"".join(sized(name.encode()) + sized(data) for name, data in headers))
    crc = 0xFFFFFFFF
    for byte in body:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return struct.pack(">qiibI", 0, len(body) + 9, 0, 2, crc ^ 0xFFFFFFFF) + body


order = {"id": 7, "city": "Graz", "note": "Köln 订单 😀", "paid": True, "gift": None, "total": -12.5,
         "items": [{"sku": "screw", "count": 70000}, {}, []], "low": -2 ** 63}
wide = {f"field{i}": i for i in range(300)}
text = json.dumps(order, ensure_ascii=False)
at = dt.datetime(2025, 3, 4, 8, 0, 0, 250000, dt.timezone.utc)
ident = uuid.UUID("ff010203-0405-0607-0809-0a0b0c0d0e0f")

for name, encode in ((b"msgpack", msgpack.packb), (b"cbor", cbor2.dumps), (b"bson", bson.encode)):
    add("objects", name, encode(order), order)
    add("objects", name + b"-wide", encode(wide), wide)
    add("objects", name + b"-gzip", gzip.compress(encode(order), mtime=0), order)
add("objects", b"gzip", gzip.compress(text.encode(), mtime=0), order)
add("objects", b"gzip-text", gzip.compress(b"plain\ntext", mtime=0), "plain\ntext")
for encoding in ("utf-16-le", "utf-16-be"):
    add("objects", encoding.encode(), text.encode(encoding), order)
    add("objects", encoding.encode() + b"-marked", ("\ufeff" + text).encode(encoding), order)
add("objects", b"utf-16-text", "订单已支付".encode("utf-16"), "订单已支付")

add("objects", b"msgpack-types",
    msgpack.packb({"at": at, "day": msgpack.Timestamp(86400), "old": msgpack.Timestamp(-1), "raw": b"\1\2",
                   "high": 2 ** 64 - 1, "float": 0.1}, datetime=True, use_single_float=True),
    {"at": "2025-03-04T08:00:00.250000000Z", "day": "1970-01-02T00:00:00Z", "old": "1969-12-31T23:59:59.000000000Z",
     "raw": "AQI=", "high": 2 ** 64 - 1, "float": 0.1})
add("objects", b"cbor-types",
    cbor2.dumps(cbor2.CBORTag(55799, {
        "at": at, "day": at.replace(microsecond=0), "total": decimal.Decimal("-12.30"), "big": 2 ** 70,
        "small": -2 ** 70, "low": -2 ** 64, "id": ident, "set": {1}, "none": cbor2.undefined}),
        datetime_as_timestamp=True),
    {"at": "2025-03-04T08:00:00.250000Z", "day": "2025-03-04T08:00:00Z", "total": "-12.30", "big": str(2 ** 70),
     "small": str(-2 ** 70), "low": str(-2 ** 64), "id": str(ident), "set": [1], "none": None})
add("objects", b"cbor-streamed", cbor2.dumps({"list": [[1], at], "id": 7}, indefinite_containers=True),
    {"list": [[1], "2025-03-04T08:00:00.250000Z"], "id": 7})
add("objects", b"bson-types",
    bson.encode({"_id": bson.ObjectId("0123456789abcdef01234567"), "at": [at], "ts": bson.Timestamp(1, 2),
                 "total": bson.Decimal128("-12.30"), "big": bson.Decimal128("1" * 34),
                 "none": bson.Decimal128("-Infinity"), "id": bson.Binary.from_uuid(ident)}),
    {"_id": "0123456789abcdef01234567", "at": ["2025-03-04T08:00:00.250Z"], "ts": 2 ** 32 + 2, "total": "-12.30",
     "big": "1" * 34, "none": "-Infinity", "id": str(ident)})
# These sizes begin like the framing of Confluent, of a single Avro object, and like a map of MessagePack.
for size in (0x10000, 0x1C3, 0xA181):
    padded = {"pad": "x" * (size - 15)}
    add("objects", b"bson-%d" % size, bson.encode(padded), padded)

# As DeadLetterPublishingRecoverer writes them, with ByteBuffer.putInt() and putLong().
letter = [("kafka_dlt-original-topic", b"shop.public.orders"), ("kafka_dlt-original-partition", struct.pack(">i", 3)),
          ("kafka_dlt-original-offset", struct.pack(">q", 535419)),
          ("kafka_dlt-original-timestamp", struct.pack(">q", 1741075200000))]
with tempfile.TemporaryDirectory() as classes:
    subprocess.run(["javac", "-proc:none", "-d", classes, here / "Formats.java"], check=True)
    lines = subprocess.run(["sh", "-c", 'java -cp "$0:$CLASSPATH" org.apache.kafka.connect.mirror.Formats', classes],
                           check=True, stdout=subprocess.PIPE, text=True).stdout
for line in lines.splitlines():
    topic, key, value, expected = line.split("\t")
    isFirstChange = topic == "changes" and topic not in topics
    add(topic, bytes.fromhex(key), bytes.fromhex(value), json.loads(expected), letter if isFirstChange else ())

change, expected = topics["changes"][0][1], topics["changes"][0][3]
add("objects", b"connect-gzip", gzip.compress(change, mtime=0), expected)
add("objects", b"connect-sorted", json.dumps(json.loads(change), sort_keys=True, indent=1).encode(), expected)

(root / "expected").mkdir()
for topic, records in topics.items():
    (root / f"expected/{topic}.json").write_text(json.dumps([record[3] for record in records]))
    (root / f"logs/{topic}-0").mkdir(parents=True)
    for suffix, content in ((".log", batch(records)), (".index", b""), (".timeindex", b"")):
        (root / f"logs/{topic}-0/{0:020}{suffix}").write_bytes(content)
tar = ["tar", "--owner=0", "--group=0", "--mtime=2026-01-01", "--sort=name", "-I", "zstd -19", "-C", str(root), "-cf"]
subprocess.run([*tar, here.parent / "formats.tar.zst", "expected", "logs"], check=True)
subprocess.run([*tar, here.parents[3] / "resources/cases/value-formats.tar.zst", "--transform=s/^logs/value-formats/",
                "logs"], check=True)
