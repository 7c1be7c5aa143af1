#!/usr/bin/python3
"""replay_offline.py SEGLENS [TEST...]: what seglens-replay reads, chooses and refuses. It needs no confluent-kafka.

tests/living/replay_online.py tests the sending.
"""
import contextlib
import gzip
import io
import json
import runpy
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

SOURCE = Path(__file__).resolve().parents[2]
REPLAY = SOURCE / "packaging/seglens-replay"
DEMO = SOURCE / "resources/demo"
SEGLENS = sys.argv.pop(1)
SCRIPT = runpy.run_path(str(REPLAY))
REFUSED = 4


def export(*arguments: str | Path, payload: str = "base64", command: str = "records") -> str:
    form = ["--payload", payload] if payload else []
    return subprocess.run([SEGLENS, command, *arguments, "--jsonl", *form], check=True, capture_output=True,
                          encoding="utf-8").stdout


def lines(*rows: dict[str, Any]) -> str:
    return "".join(json.dumps(row) + "\n" for row in rows)


def row(offset: int | None, **members: Any) -> dict[str, Any]:
    return {"segment": 0, "offset": offset, "timestamp": 1000, "keySize": 1, "valueSize": 1, "headers": [],
            "transaction": None, "control": None, "key": "k", "value": "v", **members}


class WithFiles(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def saved(self, content: str | bytes, name: str = "export.jsonl") -> str:
        (self.work / name).write_bytes(content.encode() if isinstance(content, str) else content)
        return str(self.work / name)

    def replay(self, content: str | bytes, *options: str, exit_code: int = 0) -> str:
        """-IS hides confluent-kafka, so nothing can connect."""
        run = subprocess.run([sys.executable, "-IS", REPLAY, self.saved(content), "--topic", "copy", *options],
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8")
        self.assertEqual(run.returncode, exit_code, run.stdout)
        self.assertIn("Nothing was sent.", run.stdout)
        return run.stdout

    def refusal(self, content: str | bytes, *options: str) -> str:
        return self.replay(content, *options, exit_code=REFUSED)


class Exports(WithFiles):
    def records(self, content: str | bytes) -> list[Any]:
        with SCRIPT["open_text"](self.saved(content)) as file:
            return list(SCRIPT["records_in"](file))

    def test_every_form_has_the_stored_bytes(self) -> None:
        for partition in "orders-0", "__consumer_offsets-0":
            expected = self.records(export(DEMO / partition, "--limit", "300"))
            for payload in "text", "hex", "decoded":
                self.assertEqual(self.records(export(DEMO / partition, "--limit", "300", payload=payload)), expected)

        first = self.records(export(DEMO / "orders-0", "--limit", "1"))[0]
        self.assertEqual((first.key, first.headers), (b"A-11001", [(b"source", b"shop-web")]))
        self.assertTrue(first.value.startswith('{"order":"A-11001","customer":"c-771026","city":"大阪"'.encode()))

    def test_files_of_windows_are_read(self) -> None:
        text = export(DEMO / "orders-0", "--limit", "50", payload="text")
        for encoding in "utf-8", "utf-8-sig", "utf-16", "utf-16-be":
            self.assertEqual(self.records((text + "\n").replace("\n", "\r\n").encode(encoding)), self.records(text))
        self.assertIn("Line 2 has a value that was edited or recoded", self.refusal(text.encode().decode("cp437")))

    def test_a_refusal_names_the_right_export(self) -> None:
        orders = DEMO / "orders-0"
        good = export(orders, "--limit", "5")
        others = [subprocess.check_output([SEGLENS, "records", orders, "--limit", "5", *options])
                  for options in (["--csv"], ["--json", "--payload", "base64"], ["--payload", "base64"])]
        contents: list[str | bytes] = [
            *others, export(orders, "--limit", "5", payload=""), export(orders, "--key", "A-11001", command="find"),
            export(orders, "--limit", "5", payload="", command="batches"), good[:-20], gzip.compress(good.encode()),
            good + lines({"error": "interrupted"}), lines(row(0, value={"base64": "d g=="})), "[" * 100_000, "7\n"]
        for content in contents:
            self.assertRegex(self.refusal(content), r"\A.*seglens records PATH --payload base64 --jsonl > FILE\n\Z")

    def test_what_would_be_changed_is_refused(self) -> None:
        self.assertIn("Line 2 has the timestamp 0", self.refusal(lines(row(0), row(1, timestamp=0))))
        self.replay(lines(row(0, timestamp=0)), "--new-timestamps")
        for name in "6100", "61ff":
            header = {"keySize": 2, "valueSize": -1, "key": {"hex": name}, "value": None}
            self.assertIn("header whose name is not text", self.refusal(lines(row(0, headers=[header]))))

    def test_names_cannot_control_the_terminal(self) -> None:
        self.assertIn(r"from \x1b[2J-0", self.replay(lines(row(0, dir="\x1b[2J-0"))))


class Choice(WithFiles):
    def test_the_default_is_what_a_consumer_gets(self) -> None:
        count = int(subprocess.check_output([SEGLENS, "records", DEMO / "orders-0", "--read-committed", "--count"]))
        self.assertTrue(self.replay(export(DEMO / "orders-0")).startswith(f"{count:,} records"))

    def test_each_doubt_needs_its_option(self) -> None:
        header_gone = {"crcValid": False, "timestamp": None, "transaction": "unknown"}
        text = lines(row(0), row(1, transaction="aborted"), row(2, transaction="open"), row(3, transaction="unknown"),
                     row(4, crcValid=False), row(5, crcValid=False, transaction="aborted"), row(6, **header_gone),
                     row(7, control="COMMIT", transaction="committed"),
                     row(8, **header_gone, key={"hex": "00000001"}, keySize=4, value="\0" * 6, valueSize=6))
        for kinds, count in ("", 1), ("aborted", 2), ("open", 3), ("unverified", 3), ("aborted open unverified", 7):
            options = [f"--include-{kind}" for kind in kinds.split()]
            self.assertTrue(self.replay(text, *options).startswith(f"{count} record"), kinds)

    def test_deleted_records_are_left_out(self) -> None:
        partition = shutil.copytree(DEMO / "prices-0", self.work / "prices-0")
        (self.work / "log-start-offset-checkpoint").write_text("0\n1\nprices 0 13\n")
        text = export(partition, "--to", "19", "--include-deleted")
        self.assertRegex(self.replay(text), r"(?s)\A7 records.*Left out: 13 deleted.*add --include-below-log-start")
        self.assertTrue(self.replay(text, "--include-below-log-start").startswith("20 records"))

    def test_records_of_a_zeroed_page_are_unverified(self) -> None:
        partition = Path(shutil.copytree(DEMO / "orders-0", self.work / "orders-0"))
        with (partition / "00000000000000000000.log").open("r+b") as log:
            log.seek(3 * 4096)
            log.write(bytes(4096))
        text = export(partition, "--filter", "corrupt")
        self.assertIn("To send them, add --include-unverified", self.refusal(text))
        self.assertTrue(self.replay(text, "--include-unverified").startswith(f"""{text.count('"offset":')} records"""))

    def test_records_without_an_offset_keep_their_place(self) -> None:
        unproven = row(None, timestamp=None, crcValid=False, transaction="unknown")
        shown = self.replay(lines(unproven, row(7), unproven, unproven, row(12)), "--include-unverified")
        self.assertIn("gets 5 from the export, offsets 7 to 12 and 3 whose offset is unknown", shown)
        backwards = lines(row(12), unproven, row(7))
        self.assertIn("has offset 7 after offset 12", self.refusal(backwards, "--include-unverified"))

    def test_early_versions_do_not_tell(self) -> None:
        first_line = {"seglens": {"version": "0.1.0", "schema": 1, "command": "records"}}
        record = row(0)
        del record["transaction"]
        self.assertIn("add --include-unverified --include-aborted", self.refusal(lines(first_line, record)))
        self.replay(lines(first_line, record), "--include-unverified", "--include-aborted")

    def test_one_topic_is_sent_at_a_time(self) -> None:
        text = export(DEMO, "--last", "3")
        self.assertRegex(self.refusal(text), r"topics: .*orders, .*prices.*Choose one with --only TOPIC")
        self.assertIn("Partition 0 gets 3 from prices-0, offsets 327 to 329", self.replay(text, "--only", "prices"))

    def test_partitions_keep_their_numbers(self) -> None:
        text = lines(row(5, dir="logs/a-1-2"), row(1, path="x/a-1-7/00000000000000000000.log"),
                     row(0, dir=f"a-1-3.{'0' * 32}-stray"), row(6, dir="logs/a-1-2"))
        self.assertRegex(self.replay(text), r"Partition 2 gets 2 .*\n  Partition 3 gets 1 .*\n  Partition 7 gets 1 ")
        self.assertEqual(self.replay(text, "--partition", "1").count("Partition 1 gets"), 3)
        self.assertIn("Partition 2 gets 1 from a-1-2, offsets 6 to 6", self.replay(text, "--resume", "2:1"))

    def test_the_export_of_one_directory_names_its_topic_and_partition(self) -> None:
        def plan(content: str) -> str:
            return subprocess.run([sys.executable, "-IS", REPLAY, self.saved(content)], stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, encoding="utf-8").stdout

        partition = Path(shutil.copytree(DEMO / "prices-0", self.work / "prices-7"))
        for path in partition, partition / "00000000000000000000.log":
            self.assertRegex(plan(export(path, "--limit", "3")), r"\A3 records for topic prices\n  Partition 7 gets 3 ")
        self.assertIn("Add --topic NAME", plan(lines(row(0))))
        self.assertIn("internal topic", plan(export(DEMO / "__consumer_offsets-0")))

    def test_no_offset_is_sent_twice(self) -> None:
        replicas = lines(row(0, dir="one/a-0"), row(1, dir="one/a-0"), row(1, dir="two/a-0"))
        self.assertIn("Choose one with --only LOGDIR/TOPIC", self.refusal(replicas))
        for name in "two", "two/a", "two/a-0/":
            self.assertIn("gets 1 from a-0, offsets 1 to 1", self.replay(replicas, "--only", name))

        overlap = lines(row(7), row(8), row(8, segment=8), row(9, segment=8))
        self.assertIn("from 00000000000000000008.log, after offset 8", self.refusal(overlap))
        self.assertIn("offsets 8 to 9", self.replay(overlap, "--only", "00000000000000000008.log"))
        self.assertIn("Line 2 has offset 0 after offset 0", self.refusal(lines(row(0), row(0))))


class Settings(WithFiles):
    def translated(self, content: str | bytes) -> Any:
        with contextlib.redirect_stdout(io.StringIO()):
            return SCRIPT["client_settings"](SCRIPT["read_properties"](self.saved(content, "client.properties")))

    def test_javas_file_is_translated(self) -> None:
        certificates = self.saved("-----BEGIN CERTIFICATE-----", "ca.pem")
        text = rf"""# a comment does not go on \
            bootstrap.servers = kafka-1\:9093
            security.protocol: SASL_SSL
            sasl.mechanism SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
                username = 'al ice' \
                password="a\\"b\\\\c;=#\u00e9";
            ssl.truststore.type=PEM
            ssl.truststore.location={certificates}
            ssl.endpoint.identification.algorithm=
            acks=0
            """
        expected = {"bootstrap.servers": "kafka-1:9093", "security.protocol": "SASL_SSL",
                    "sasl.mechanism": "SCRAM-SHA-512", "sasl.username": "al ice", "sasl.password": 'a"b\\c;=#é',
                    "ssl.ca.location": certificates, "ssl.endpoint.identification.algorithm": "none"}
        self.assertEqual(self.translated(text), expected)
        self.assertEqual(self.translated(text.replace("\n", "\r\n").encode("utf-16")), expected)

    def test_a_refusal_shows_no_secret(self) -> None:
        store = self.saved(b"\xfe\xed\xfe\xed", "store.jks")
        for line, advice in ((f"ssl.truststore.location={store}", "keytool -list -rfc"),
                             (f"ssl.keystore.location={store}", "keytool -importkeystore"),
                             ("ssl.keystore.location=/absent ssl.key.password=s3cret", "does not name a file"),
                             ('sasl.jaas.config=a.OAuthBearerLoginModule required clientSecret="s3cret";', "oauth"),
                             ("config.providers=file", "only in Java")):
            settings = self.saved(f"ssl.keystore.password=s3cret\ns3cret=\n{line}\n", "client.properties")
            output = self.refusal(lines(row(0)), "--command-config", settings)
            self.assertIn(advice, output)
            self.assertNotIn("s3cret", output)

    def test_sending_needs_an_address_and_the_library(self) -> None:
        self.assertIn("--bootstrap-server", self.refusal(lines(row(0)), "--yes"))
        self.assertIn("pip install confluent-kafka", self.refusal(lines(row(0)), "--bootstrap-server", "unused"))


if __name__ == "__main__":
    unittest.main()
