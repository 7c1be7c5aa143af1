#!/usr/bin/env python3
"""image.py STATIC_PROGRAM: the OCI archive checks and repairs a mounted log dir as the broker's user, and the backup
outlives the container. It runs in runc, or in a chroot where that cannot start a container."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BROKER_UID = 1001
SKIPPED = 77


def call(*words):
    return subprocess.run([str(word) for word in words], check=True, text=True, stdout=subprocess.PIPE).stdout


def in_runc(bundle, config, mounts):
    config["mounts"] += [{"destination": target, "type": "bind", "source": str(source), "options": ["bind", mode]}
                         for source, target, mode in mounts]
    (bundle / "config.json").write_text(json.dumps(config))
    return subprocess.run(["runc", "--root", bundle / "state", "run", "--bundle", bundle, f"seglens-{os.getpid()}"],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True)


def in_chroot(bundle, config, mounts):
    """Moves the folders in and out again, since mounting may be forbidden too."""
    root, process = bundle / "rootfs", config["process"]
    for source, target, _ in mounts:
        source.rename(root / target[1:])
    try:
        return subprocess.run([shutil.which("chroot"), "--userspec={uid}:{gid}".format(**process["user"]), "--groups=",
                               root, *process["args"]], env=dict(each.split("=", 1) for each in process["env"]),
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)
    finally:
        for source, target, _ in mounts:
            (root / target[1:]).rename(source)


def main(work):
    call(SOURCE / "packaging/image", sys.argv[1], work / "image.tar")
    (work / "layout").mkdir()
    call("tar", "-xf", work / "image.tar", "-C", work / "layout")
    tag = call("umoci", "ls", "--layout", work / "layout").strip()

    def run(runner, arguments, mounts=(), uid=None):
        """Each call gets a new container, of which nothing remains."""
        bundle = work / "bundle"
        call("umoci", "unpack", "--image", f"{work}/layout:{tag}", bundle)
        config = json.loads((bundle / "config.json").read_text())
        process = config["process"]
        assert process["user"]["uid"] != 0, "the image must not run as root by default"
        process.update(terminal=False, args=process["args"][:1] + arguments)
        process["user"]["uid"] = uid or process["user"]["uid"]
        try:
            return runner(bundle, config, mounts)
        finally:
            shutil.rmtree(bundle)

    runner = in_runc
    if (probe := run(runner, ["--version"])).returncode != 0:
        print("runc cannot start a container here, so this uses a chroot:", probe.stderr)
        runner = in_chroot

    def expect(code, phrase, arguments, mounts, uid=BROKER_UID):
        result = run(runner, arguments.split(), mounts, uid)
        said = result.stdout + result.stderr
        print(f"$ seglens {arguments}\n{said}")
        assert result.returncode == code and phrase in said, f"expected exit code {code} and '{phrase}'"

    data, backup, inbox = work / "data", work / "backup", work / "inbox"
    shutil.copytree(SOURCE / "resources/demo", data)
    backup.mkdir()
    inbox.mkdir()
    call("tar", "-czf", inbox / "data.tgz", "-C", work, "data")
    call("chmod", "-R", "a+rX", inbox)
    call("chown", "-R", f"{BROKER_UID}:65534", data, backup)
    both = [(data, "/data", "rw"), (backup, "/backup", "rw")]

    expect(1, "idx-positions-not-increasing", "check /inbox/data.tgz", [(inbox, "/inbox", "ro")], uid=None)
    expect(1, "idx-positions-not-increasing", "check /data", [(data, "/data", "ro")])
    expect(4, "/backup", "repair /data --lossless --yes", both[:1])
    call("diff", "-r", SOURCE / "resources/demo", data)
    expect(0, "To revert", "repair /data --lossless --yes", both)
    assert list(backup.glob("seglens/*/journal.json")), "the backup is gone"
    assert {path.stat().st_uid for path in data.rglob("*")} == {BROKER_UID}
    expect(0, "No problems found", "check /data", [(data, "/data", "ro")])
    expect(0, "undone", "undo /data --yes", both)
    call("diff", "-r", SOURCE / "resources/demo", data)


if os.geteuid() != 0:
    if shutil.which("sudo") and subprocess.run(["sudo", "-n", "true"], capture_output=True).returncode == 0:
        os.execvp("sudo", ["sudo", "-n", sys.executable, *sys.argv])
    print("Skipped: running the image as another user needs root.")
    sys.exit(SKIPPED)
with tempfile.TemporaryDirectory() as folder:
    main(Path(folder))
