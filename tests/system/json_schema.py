#!/usr/bin/python3
"""json_schema.py SEGLENS: validates the --json and --jsonl output of every command against the published schema."""

import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from jsonschema import Draft202012Validator

SOURCE = Path(__file__).resolve().parents[2]
FIXTURES = {
    "cluster": "partitions/replicas-diverged",
    "killed": "partitions/killed",
    "legacy": "partitions/magic0-0.9.0.1",
    "odd": "partitions/odd-dirs",
    "schemas": "schemas/registry",
}
SEGMENT = "demo/orders-0/00000000000000001700"

# They run in this order in one directory. "!" marks a command that must fail, and ">" keeps the output.
COMMANDS = f"""
    info demo odd/data0 {SEGMENT}.index
    info demo/orders-0
    batches demo/orders-0 --limit 20
    batches torn/orders-0 --from 3360
    batches legacy/data --limit 3
    records demo/orders-0 --limit 40
    records demo/__consumer_offsets-0 --limit 5 --payload text
    records demo/orders-0 --count-by state
    records demo/orders-0 --count-by time:1h
    records legacy/data --limit 3 --payload hex
    records schemas/logs --payload decoded
    find schemas/logs --filter 'value.state = paid' --payload decoded
    fields schemas/logs/events-0/00000000000000000000.log --payload decoded
    check schemas/logs
    index {SEGMENT}.index
    index {SEGMENT}.timeindex
    index {SEGMENT}.txnindex
    index {SEGMENT}.snapshot
    index demo/orders-0/leader-epoch-checkpoint
    index demo/replication-offset-checkpoint
    fields {SEGMENT}.log --at 0
    fields {SEGMENT}.index
    find demo/orders-0 --offset 1990 --explain
    find demo/orders-0 --timestamp 2025-03-04T00:00:00Z --explain
    find demo --producer 6 --limit 3
    find demo/orders-0 --filter 'value contains graz' --limit 3
    follow demo/orders-0 --from 550 --limit 3
    lab 1 --output lab
    lab list
    monitor demo odd/data0
    move odd/data0 odd/data1 --partition stays-0 --to odd/data1 --assignment topics.txt --output moves.json
    move odd/data0 odd/data1 --verify moves.json
    advise demo --config retention.ms=3600000
    scrub torn --output scrubbed
    stats demo
    producers demo
    groups demo
    txns demo
    retention demo --config retention.ms=1000
    compare cluster/broker1/orders-0 cluster/broker3/orders-0
    compare {SEGMENT}.index demo/orders-0/00000000000000000554.index
    check torn killed/data
    check cluster/broker1 > broker1.out
    check cluster/broker3 > broker3.out
    ! check absent
    preview torn --start unclean
    preview cluster
    preview demo --what-if delete-indexes
    explain lastOffsetDelta
    explain retention.ms demo
    explain 'Corrupt index found' demo
    report torn -o report.json
    report --from broker1.out broker3.out absent.out -o cluster.json
    rebuild demo/orders-0 --dry-run
    recover torn --start unclean --dry-run
    salvage torn/orders-0 --output salvaged --yes
    truncate demo/orders-0 --to-offset 1700 --dry-run
    clean odd/data0 --dry-run
    place salvaged torn/orders-0 --dry-run
    repair demo/orders-0 --lossless --yes
    report demo/orders-0 --ticket 1 --note repaired -o repaired.json
    history demo/orders-0
    ! resume demo/orders-0 --yes
    undo demo/orders-0 --yes
"""


def prepare(work):
    for name, fixture in FIXTURES.items():
        (work / name).mkdir()
        subprocess.run(["tar", "-xSf", SOURCE / f"tests/data/{fixture}.tar.zst", "-C", work / name], check=True)
    for name in ("demo", "torn"):
        shutil.copytree(SOURCE / "resources/demo", work / name)
    log = max((work / "torn/orders-0").glob("*.log"))
    log.write_bytes(log.read_bytes()[:-10])
    (work / "topics.txt").write_text("Topic: stays Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n")


def outputs(seglens, form):
    """Yields each command line with its document, or with the array of its lines."""
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        prepare(work)
        for line in map(str.strip, COMMANDS.strip().splitlines()):
            arguments, _, kept = line.removeprefix("!").partition(" > ")
            command = [seglens, *shlex.split(arguments), form]
            run = subprocess.run(command, cwd=work, env={"HOME": work}, capture_output=True, timeout=600)
            assert run.returncode in ((3, 4) if line.startswith("!") else (0, 1)), (line, run.returncode, run.stderr)
            if kept:
                (work / kept).write_bytes(run.stdout)
            yield line, json.loads(run.stdout) if form == "--json" else list(map(json.loads, run.stdout.splitlines()))
        for name in ("report.json", "repaired.json", "cluster.json"):
            yield name, json.loads((work / name).read_bytes())


def commands_with_json(seglens):
    def help_of(*command):
        return subprocess.check_output([seglens, *command, "--help"], text=True)

    listing = subprocess.check_output([seglens, "help", "--all"], text=True)
    names = re.findall(r"^  ([a-z-]+) ", listing.partition("Usage:")[2].partition("More:")[0], re.MULTILINE)
    return {name for name in names if "--json" in help_of(name)}


def closed(schema):
    """The published schema allows keys that later versions add. This version must not print any that it omits."""
    if "properties" in schema and "type" in schema:
        schema.setdefault("additionalProperties", False)
    return schema


def describe(error):
    causes = "".join(f"\n    {describe(cause)}" for cause in error.context)
    return f"{error.json_path}: {error.message[-200:]}{causes}"


def main(seglens):
    schema = json.loads((SOURCE / "resources/output.schema.json").read_bytes(), object_hook=closed)
    Draft202012Validator.check_schema(schema)
    validator = Draft202012Validator(schema)
    failures, covered = [], set()
    for form in ("--json", "--jsonl"):
        for line, output in outputs(seglens, form):
            failures += [f"{line} {form}: {describe(error)}" for error in validator.iter_errors(output)][:3]
            header = {"seglens": (output[0] if isinstance(output, list) else output)["seglens"]}
            covered.add(header["seglens"]["command"])
            if validator.is_valid(header | {"unknown": 1}) or validator.is_valid([header, {"unknown": 1}]):
                failures.append(f"{line}: the schema accepts anything")
    failures += [f"{name}: not in both COMMANDS and --help" for name in commands_with_json(seglens) ^ covered]
    print("\n".join(failures) or f"{len(covered)} commands are valid")
    return bool(failures)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
