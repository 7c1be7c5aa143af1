#!/usr/bin/python3
"""replay_online.py SEGLENS RELEASE [TEST...]: seglens-replay sends to a real broker, and a consumer reads it back.

The broker's jars are in KAFKA_DIST/RELEASE/libs. The script runs with this interpreter, and so with its
confluent-kafka. tests/system/replay_offline.py has the tests that need no broker.
"""
import contextlib
import json
import os
import random
import re
import select
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic

REPLAY = Path(__file__).resolve().parents[2] / "packaging/seglens-replay"
SEGLENS, RELEASE = sys.argv.pop(1), sys.argv.pop(1)
FAILED, REFUSED, INTERRUPTED = 3, 4, 130
PATIENCE = 240  # seconds


class Record(NamedTuple):
    key: bytes | None
    value: bytes | None
    timestamp: int = 1_700_000_000_000
    headers: tuple[tuple[str, bytes | None], ...] = ()


ODD_RECORDS = [
    Record(None, b"no key"), Record(b"", b""), Record(b"tombstone", None), Record(None, None),
    Record(bytes(range(256)), random.Random(1).randbytes(70_000)),
    Record("\ufeff\u2028\u202e\x85键😀".encode(), bytes(range(128)) + b"\r\n"),
    Record(b"headers", b"v", headers=(("b", b"1"), ("a", None), ("b", b""), ("", b"\xff\0"), ("名", b"2"))),
    Record(b"no time", b"v", timestamp=-1), Record(b"early", b"v", timestamp=1),
]


def free_address() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


class Relay(socketserver.ThreadingTCPServer):
    """Passes connections on to the broker. At first, it loses the answers to the large requests that have records."""
    daemon_threads = True

    def __init__(self, target: str) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.target = "127.0.0.1", int(target.partition(":")[2])
        self.loses_answers = True
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, client: Any, _: Any) -> None:
        requested_bytes = 0
        with contextlib.suppress(OSError), socket.create_connection(self.target) as broker:
            while data := (source := select.select([client, broker], [], [])[0][0]).recv(1 << 16):
                if source is client:
                    requested_bytes += len(data)
                    broker.sendall(data)
                elif requested_bytes < 10_000 or not self.loses_answers:
                    client.sendall(data)


class Broker:
    """It creates the topics that clients ask for, as Kafka does by default."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.address, self.sasl_address, relayed, controller = (free_address() for _ in range(4))
        self.relay = Relay(relayed)
        self.relay_address = f"127.0.0.1:{self.relay.server_address[1]}"
        self.settings: dict[str, Any] = {"bootstrap.servers": self.address, "log_level": 0}
        listeners = f"PLAINTEXT://{self.address},SASL_PLAINTEXT://{self.sasl_address}"
        (home / "server.properties").write_text(f"""
            process.roles=broker,controller
            node.id=1
            log.dirs={home}/logs
            listeners={listeners},RELAYED://{relayed},CONTROLLER://{controller}
            advertised.listeners={listeners},RELAYED://{self.relay_address}
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,\\
                RELAYED:PLAINTEXT,CONTROLLER:PLAINTEXT
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@{controller}
            sasl.enabled.mechanisms=PLAIN
            listener.name.sasl_plaintext.plain.sasl.jaas.config=\\
                org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="s3cret; #=";
            log.retention.ms=-1
            offsets.topic.num.partitions=1
            offsets.topic.replication.factor=1
            transaction.state.log.num.partitions=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            """)
        assert self.java("kafka.tools.StorageTool", "format", "-t", "MkU3OEVBNTcwNTJENDM2Qg", "-c").wait() == 0

    def java(self, *arguments: str) -> "subprocess.Popen[bytes]":
        jars = Path(os.environ["KAFKA_DIST"], RELEASE, "libs/*")
        command = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", str(jars), *arguments]
        return subprocess.Popen([*command, "server.properties"], cwd=self.home, stdout=subprocess.DEVNULL)

    def start(self) -> None:
        self.process = self.java("kafka.Kafka")
        self.admin = AdminClient(self.settings)
        while self.process.poll() is None:
            with contextlib.suppress(KafkaException):
                self.admin.list_topics(timeout=1)
                return
        raise ChildProcessError("The broker has ended.")

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def create(self, topic: str, partitions: int = 1, config: dict[str, str] | None = None) -> str:
        self.admin.create_topics([NewTopic(topic, partitions, 1, config=config or {})])[topic].result()
        self.await_setting(topic, "cleanup.policy", (config or {}).get("cleanup.policy", "delete"))
        return topic

    def configure(self, topic: str, name: str, value: str) -> None:
        resource = ConfigResource("topic", topic, set_config={name: value})
        self.admin.alter_configs([resource])[resource].result()
        self.await_setting(topic, name, value)

    def await_setting(self, topic: str, name: str, value: str) -> None:
        """The controller answers before the broker has learned of a change."""
        resource = ConfigResource("topic", topic)
        for _ in range(PATIENCE * 10):
            time.sleep(0.1)
            answer = self.admin.describe_configs([resource])[resource]
            if answer.exception() is None and answer.result()[name].value == value:
                return
        raise TimeoutError(topic)

    def read(self, topic: str, partition: int = 0) -> list[Record]:
        consumer = Consumer({**self.settings, "group.id": "test", "enable.auto.commit": False,
                             "enable.partition.eof": True, "fetch.wait.max.ms": 10})
        consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING)])
        records = []
        while (message := consumer.poll(PATIENCE)).error() is None:
            headers = tuple(message.headers() or ())
            records.append(Record(message.key(), message.value(), message.timestamp()[1], headers))
        consumer.close()
        assert message.error().code() == KafkaError._PARTITION_EOF, message.error()
        return records


def produce(producer: Any, topic: str, records: list[Record], partition: int = 0) -> None:
    for each in records:
        producer.produce(topic, each.value, each.key, partition, timestamp=each.timestamp, headers=list(each.headers))
    assert producer.flush(PATIENCE) == 0


class Replay(unittest.TestCase):
    work: Path
    broker: Broker

    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.broker = Broker(cls.work)
        cls.broker.start()
        cls.addClassCleanup(cls.broker.kill)
        cls.addClassCleanup(cls.broker.relay.server_close)
        cls.addClassCleanup(cls.broker.relay.shutdown)

    def export(self, path: str, *options: str) -> None:
        with (self.work / "export.jsonl").open("wb") as file:
            subprocess.run([SEGLENS, "records", path, "--jsonl", *options], cwd=self.work, stdout=file, check=True)

    def write_export(self, *partitions: list[Record]) -> None:
        """For records that have no headers. The partitions take turns, as in time order."""
        with (self.work / "export.jsonl").open("w") as file:
            for offset, records in enumerate(zip(*partitions)):
                for number, record in enumerate(records):
                    row: dict[str, Any] = {"dir": f"source-{number}", "segment": 0, "offset": offset, "headers": [],
                                           "timestamp": record.timestamp, "transaction": None, "control": None}
                    for part, data in ("key", record.key), ("value", record.value):
                        row[part] = None if data is None else {"hex": data.hex()}
                        row[part + "Size"] = -1 if data is None else len(data)
                    print(json.dumps(row), file=file)

    def start(self, topic: str, *options: str, settings: str = "") -> "subprocess.Popen[str]":
        (self.work / "client.properties").write_text(f"bootstrap.servers={self.broker.address}\n{settings}")
        command = [sys.executable, str(REPLAY), "export.jsonl", "--topic", topic, "--config", "client.properties"]
        process = subprocess.Popen([*command, *options], cwd=self.work, encoding="utf-8", stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT)
        self.addCleanup(process.kill)
        return process

    def finish(self, process: "subprocess.Popen[str]", exit_code: int = 0) -> str:
        output = process.communicate(timeout=PATIENCE)[0]
        self.assertEqual(process.returncode, exit_code, output)
        return output

    def send(self, topic: str, *options: str, settings: str = "", exit_code: int = 0) -> str:
        return self.finish(self.start(topic, "--yes", *options, settings=settings), exit_code)

    def assert_holds(self, topic: str, *partitions: list[Record]) -> None:
        for number, expected in enumerate(partitions):
            got = self.broker.read(topic, number)
            for each, other in zip(got, expected):  # the difference of two long lists takes minutes
                self.assertEqual(each, other)
            self.assertEqual(len(got), len(expected))

    def await_first_batch(self, process: "subprocess.Popen[str]", partition: str) -> None:
        log = self.work / f"logs/{partition}/{0:020}.log"
        while process.poll() is None and not (log.exists() and log.stat().st_size > 0):
            time.sleep(0.01)

    @contextlib.contextmanager
    def halted_halfway(self, process: "subprocess.Popen[str]", topic: str) -> Iterator[None]:
        self.await_first_batch(process, f"{topic}-0")
        process.send_signal(signal.SIGSTOP)
        yield
        process.send_signal(signal.SIGCONT)

    def write_long_export(self) -> list[list[Record]]:
        """It takes several rounds. Partition 0 has old timestamps, and partition 1 current ones."""
        timestamps = 1000, int(time.time() * 1000)
        partitions = [[Record(b"k", b"%d" % n, timestamp) for n in range(25_000)] for timestamp in timestamps]
        self.write_export(*partitions)
        return partitions

    def resumption(self, output: str) -> list[str]:
        self.assertIn("To send the rest, run the same command", output)
        found = re.search(r"--resume \S+", output)
        return found[0].split() if found else []

    def test_every_form_reads_back_byte_for_byte(self) -> None:
        producer = Producer({**self.broker.settings, "compression.type": "zstd", "enable.idempotence": True})
        self.broker.create("odd", 3)
        produce(producer, "odd", ODD_RECORDS, 0)
        produce(producer, "odd", ODD_RECORDS[::-1], 2)
        for payload in "base64", "hex", "text", "decoded":
            self.export("logs", "--topic", "odd", "--payload", payload)
            self.send(self.broker.create(payload, 3))
            self.assert_holds(payload, ODD_RECORDS, [], ODD_RECORDS[::-1])

        self.assertIn("no partition 2", self.send(self.broker.create("two", 2), exit_code=REFUSED))
        self.export("logs/odd-2", "--payload", "base64")
        self.assertIn("no partition 2", self.send("two", exit_code=REFUSED))
        self.assertIn("add --yes", self.finish(self.start("two", "--partition", "1")))
        self.send("two", "--partition", "1")
        self.assert_holds("two", [], ODD_RECORDS[::-1])
        self.send(self.broker.create("one"))
        self.assert_holds("one", ODD_RECORDS[::-1])

        own = [sys.executable, str(REPLAY), "export.jsonl", "--bootstrap-server", self.broker.address, "--yes"]
        subprocess.run(own, cwd=self.work, check=True, capture_output=True)
        self.assert_holds("odd", ODD_RECORDS, [], ODD_RECORDS[::-1] * 2)

    def test_only_committed_records_are_sent_by_default(self) -> None:
        self.broker.create("transactions")
        producer = Producer({**self.broker.settings, "transactional.id": "test"})
        producer.init_transactions(PATIENCE)
        records = [Record(b"aborted", b"v"), Record(b"committed", b"v"), Record(b"open", b"v")]
        for record, end in zip(records, (producer.abort_transaction, producer.commit_transaction, producer.flush)):
            producer.begin_transaction()
            produce(producer, "transactions", [record])
            end(PATIENCE)

        self.export("logs/transactions-0", "--payload", "base64")
        self.send(self.broker.create("committed"))
        self.assert_holds("committed", records[1:2])
        self.send(self.broker.create("all"), "--include-aborted", "--include-open")
        self.assert_holds("all", records)

    def test_an_unfit_topic_gets_nothing(self) -> None:
        self.write_export([Record(b"k", b"v"), Record(None, b"v")])
        self.assertIn("has no topic absent", self.send("absent", exit_code=REFUSED))
        for name, value, reason in (("cleanup.policy", "compact", "Line 2 has no key"),
                                    ("message.timestamp.before.max.ms", "60000", "--new-timestamps"),
                                    ("message.timestamp.type", "LogAppendTime", "--new-timestamps")):
            self.assertIn(reason, self.send(self.broker.create(name, config={name: value}), exit_code=REFUSED))
            self.assert_holds(name, [])
        self.assertNotIn("absent", self.broker.admin.list_topics(timeout=PATIENCE).topics)

        self.send("message.timestamp.before.max.ms", "--new-timestamps")
        brief = self.broker.create("brief", config={"retention.ms": "60000"})
        self.assertIn("older than retention.ms", self.finish(self.start(brief)))

    def test_the_limit_of_a_record_is_the_brokers(self) -> None:
        records = [Record(b"k", b"small")] * 3 + [Record(b"k", random.Random(3).randbytes(2_000_000))]
        self.write_export(records)
        needed = re.search(r"Line 4 needs a max.message.bytes of (\d+)",
                           self.send(self.broker.create("large"), exit_code=REFUSED))
        assert needed
        self.send(self.broker.create("exact", config={"max.message.bytes": needed[1]}))
        self.assert_holds("exact", records)
        self.assertIn(f'"size":{needed[1]},', subprocess.check_output(
            [SEGLENS, "batches", "logs/exact-0", "--jsonl"], cwd=self.work, text=True))

    def test_batches_fit_the_limits_of_the_topic(self) -> None:
        records = [Record(b"k%d" % n, random.Random(n).randbytes(300)) for n in range(2000)]
        self.write_export(records)
        segment_setting = "segment.bytes" if RELEASE.startswith("3.") else "internal.segment.bytes"
        for name, limit in (segment_setting, "500000"), ("max.message.bytes", "1000"):
            self.send(self.broker.create(f"small-{name}", config={name: limit}))
            self.assert_holds(f"small-{name}", records)

        tiny = self.broker.create("tiny", config={segment_setting: "300"})
        self.assertIn(f"Line 1 needs a {segment_setting}", self.send(tiny, exit_code=REFUSED))

    def test_a_record_that_fits_only_compressed_is_sent(self) -> None:
        records = [Record(b"k", b"small"), Record(b"k", b"large" * 400_000), Record(b"k", b"small")]
        self.write_export(records)
        self.send(self.broker.create("compressed"))
        self.assert_holds("compressed", records)
        self.send(self.broker.create("unpacked", config={"compression.type": "uncompressed"}), exit_code=REFUSED)

    def test_nothing_follows_a_rejected_record(self) -> None:
        small = [Record(b"k", b"%d" % n) for n in range(2000)]
        large = [Record(b"k", random.Random(2).randbytes(20_000))]
        for topic, before in ("rejects-later", small), ("rejects-first", small[:0]):
            self.write_export(before + large + small)
            self.broker.create(topic, config={"max.message.bytes": "10000"})
            output = self.send(topic, settings="compression.type=zstd", exit_code=FAILED)
            self.assertIn(f"begins with line {len(before) + 1} failed: Broker: Message size too large", output)
            self.assertNotIn("may also have got", output)
            self.assert_holds(topic, before)

            self.broker.configure(topic, "max.message.bytes", "30000")
            self.send(topic, *self.resumption(output))
            self.assert_holds(topic, before + large + small)

    def test_an_interrupted_run_is_resumed_exactly(self) -> None:
        partitions = self.write_long_export()
        process = self.start(self.broker.create("interrupted", 2), "--yes")
        with self.halted_halfway(process, "interrupted"):
            process.send_signal(signal.SIGINT)
        output = self.finish(process, INTERRUPTED)
        self.assertNotIn("may also have got", output)
        self.send("interrupted", *self.resumption(output))
        self.assert_holds("interrupted", *partitions)

    def test_a_silent_broker_leaves_a_stated_doubt(self) -> None:
        partitions = self.write_long_export()
        process = self.start(self.broker.create("silent", 2), "--yes", "--timeout", "5")
        with self.halted_halfway(process, "silent"):
            self.broker.process.send_signal(signal.SIGSTOP)
        try:
            output = self.finish(process, FAILED)
        finally:
            self.broker.process.send_signal(signal.SIGCONT)

        doubts = re.findall(r"may also have got the next ([\d,]+),.* with (\d):(\d+)", output)
        self.assertTrue(doubts, output)
        for count, partition, at_most in doubts:
            arrived = self.broker.read("silent", int(partition))
            self.assertIn(int(at_most) - len(arrived), (0, int(count.replace(",", ""))))
            self.assertTrue(arrived == partitions[int(partition)][:len(arrived)])

    def test_a_crash_before_the_answer_keeps_the_order(self) -> None:
        old, current = self.write_long_export()
        process = self.start(self.broker.create("retried", 2), "--yes", "--timeout", str(PATIENCE),
                             "--bootstrap-server", self.broker.relay_address)
        self.await_first_batch(process, "retried-0")
        self.await_first_batch(process, "retried-1")
        self.broker.kill()
        self.broker.relay.loses_answers = False
        self.broker.start()

        # The restart forgets the producer only where its timestamps are old.
        [(partition, offset)] = re.findall(r"in partition (\d) twice: at offset (\d+)", self.finish(process))
        self.assertEqual(partition, "0")
        self.assert_holds("retried", old[:int(offset)] + old, current)

    def test_javas_login_works_and_stays_secret(self) -> None:
        self.write_export([Record(b"k", b"v")])
        login = f"""bootstrap.servers={self.broker.sasl_address}
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
                username="alice" password="s3cret; #=";
            """
        self.send(self.broker.create("login"), settings=login)
        for settings, reason in ((login.replace("alice", "bob"), "Invalid username or password"),
                                 ("security.protocol=SSL ssl.key.password=s3cret", "security.protocol")):
            output = self.send("login", "--timeout", "5", settings=settings, exit_code=REFUSED)
            self.assertIn(reason, output)
            self.assertNotIn("s3cret", output)

    def test_an_unreachable_broker_is_named(self) -> None:
        self.write_export([Record(b"k", b"v")])
        with socket.socket() as closed:  # it holds the port, and does not listen
            closed.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{closed.getsockname()[1]}"
            output = self.send("any", "--bootstrap-server", address, "--timeout", "2", exit_code=REFUSED)
        self.assertRegex(output, f"Cannot connect to Kafka.*{address}")


if __name__ == "__main__":
    unittest.main()
