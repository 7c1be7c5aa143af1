#!/usr/bin/python3
"""playbook.py SEGLENS: runs check-cluster.yml against three sshd on loopback and kills one during its check. Then it
follows the steps of merged results, which fetch a replica through one of the others."""

import contextlib
import json
import os
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
SEGLENS = str(Path(sys.argv[1]).resolve())
TOOLS = SOURCE / "build/tools"  # packaging/dev slow unpacks sshd here
PATIENCE_SECONDS = 600


def wait_for(path, process):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not path.exists():
        assert process.poll() is None and time.monotonic() < deadline, f"{path} did not appear"
        time.sleep(0.05)


def kill_with_descendants(process):
    """Each connection of sshd is a session of its own, so a signal to the process group would miss it."""
    if process.poll() is not None:
        return
    children = {}
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, IndexError):
            parent = int(stat.read_bytes().rpartition(b")")[2].split()[1])
            children.setdefault(parent, []).append(int(stat.parent.name))
    family = [process.pid]
    for pid in family:
        family += children.get(pid, [])
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    process.wait()


def private_accounts(home):
    """The environment for an sshd that sees only these accounts, so the machine needs no user named sshd."""
    (home / "passwd").write_text(
        f"kafka:x:{os.geteuid()}:{os.getegid()}::{home}:/bin/sh\nsshd:x:65534:65534::/run/sshd:/bin/false\n"
    )
    return {"LD_PRELOAD": "libnss_wrapper.so", "NSS_WRAPPER_PASSWD": home / "passwd", "NSS_WRAPPER_GROUP": "/etc/group"}


def start_sshd(home, key, cleanup):
    with socket.socket() as reserved:  # keeps the port from other tests until sshd listens
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        port = reserved.getsockname()[1]
        (home / "sshd_config").write_text(f"""
            ListenAddress 127.0.0.1:{port}
            HostKey {key}
            AuthorizedKeysFile {key}.pub
            AuthenticationMethods publickey
            PidFile {home}/pid
            StrictModes no
            LogLevel ERROR
            Subsystem sftp internal-sftp
        """)
        command = [TOOLS / "usr/sbin/sshd", "-D", "-e", "-f", home / "sshd_config"]
        for part in ("session", "auth"):  # separate programs in newer versions of OpenSSH
            command += [f"-oSshd{part}Path={path}" for path in TOOLS.glob(f"usr/lib*/openssh/sshd-{part}")]
        sshd = subprocess.Popen(command, env=private_accounts(home))
        cleanup.callback(kill_with_descendants, sshd)
        wait_for(home / "pid", sshd)
    return sshd, port


def start_hosts(work, cleanup):
    """Returns the servers and the inventory's variables, by host."""
    key = work / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    (work / "known_hosts").write_text("test " + (work / "key.pub").read_text())
    subprocess.run(["tar", "-xSf", SOURCE / "tests/data/partitions/replicas-diverged.tar.zst", "-C", work], check=True)
    # The old leader has committed records that the others do not have.
    (work / "broker3/replication-offset-checkpoint").write_text("0\n1\norders 0 730\n")
    if os.geteuid() == 0:
        os.makedirs("/run/sshd", 0o755, exist_ok=True)
    servers, hosts = {}, {}
    for name in ("broker1", "broker2", "broker3"):
        home = work / f"{name}-home"
        home.mkdir()
        servers[name], port = start_sshd(home, key, cleanup)
        hosts[name] = {
            "ansible_host": "127.0.0.1",
            "ansible_user": "kafka",
            "ansible_port": port,
            "ansible_ssh_args": f"-F none -i {key} -o IdentitiesOnly=yes -o HostKeyAlias=test -o ControlMaster=auto "
            f"-o ControlPersist=60 -o UserKnownHostsFile={work}/known_hosts",
            "seglens_program": SEGLENS,
            "seglens_remote_dir": str(home),
            "seglens_log_dirs": str(shutil.move(work / name, home / "it's $a log dir")),
        }
    return servers, hosts


def start_playbook(work, hosts, cleanup):
    (work / "inventory.json").write_text(json.dumps({"all": {"hosts": hosts}}))
    environment = {
        "PATH": "/usr/bin:/bin",
        "HOME": work,
        "PWD": work,
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_PIPELINING": "1",
        "ANSIBLE_TIMEOUT": str(PATIENCE_SECONDS),
        "ANSIBLE_PYTHON_INTERPRETER": sys.executable,
        "ANSIBLE_REMOTE_TMP": work / "remote",
    }
    command = ["ansible-playbook", "-i", "inventory.json", SOURCE / "packaging/check-cluster.yml"]
    with open(work / "log", "w") as log:  # Ansible refuses non-blocking streams
        ansible = subprocess.Popen(command, cwd=work, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    cleanup.callback(lambda: print((work / "log").read_text()))
    cleanup.callback(kill_with_descendants, ansible)
    return ansible


def follow_merged_steps(work, hosts):
    """Corrupts a batch on broker1. The commands run as printed, with the real ssh."""
    names = ("broker1", "broker3")
    (work / "ssh_config").write_text("".join(f"Host {name}\nPort {hosts[name]['ansible_port']}\n" for name in names))
    programs = work / "bin"
    programs.mkdir()
    (programs / "seglens").symlink_to(SEGLENS)
    (programs / "ssh").write_text(
        f"#!/bin/sh\nexec /usr/bin/ssh -F {work}/ssh_config -i {work}/key -o HostName=127.0.0.1 -o User=kafka "
        f'-o IdentitiesOnly=yes -o HostKeyAlias=test -o UserKnownHostsFile={work}/known_hosts "$@"\n'
    )
    (programs / "ssh").chmod(0o755)
    environment = {"PATH": f"{programs}:/usr/bin:/bin", "XDG_STATE_HOME": work / "state"}

    def run(command):
        done = subprocess.run(command, shell=True, cwd=work, env=environment, stdout=subprocess.PIPE)
        assert done.returncode == 0 or (done.returncode == 1 and command.startswith("seglens ")), command
        return done.stdout

    def follow(command):
        for step in json.loads(run(command + " --json"))["steps"]:
            if step["kind"] in ("fetch", "repair"):
                run(step["command"] + (" --yes" if step["kind"] == "repair" else ""))

    log = Path(hosts["broker1"]["seglens_log_dirs"], "orders-0/00000000000000000000.log")
    intact = log.read_bytes()
    log.write_bytes(intact[:100] + b"corrupt!" + intact[108:])
    for name in names:
        (work / f"{name}.jsonl").write_bytes(run(f"seglens check --jsonl {shlex.quote(hosts[name]['seglens_log_dirs'])}"))
    follow("seglens report --from broker1.jsonl broker3.jsonl")
    assert log.read_bytes() == intact


def main(work, cleanup):
    servers, hosts = start_hosts(work, cleanup)
    hosts["misconfigured"] = hosts["broker1"] | {"seglens_options": ["--depth", "bottomless"]}
    (work / "stalls").write_text(f"""#!/bin/sh
        '{SEGLENS}' "$@" | head -n 1
        echo $(nice) $(ionice) >{work}/priority
        touch {work}/running
        exec sleep {PATIENCE_SECONDS}
    """)
    hosts["broker2"]["seglens_program"] = "stalls"
    (work / "server.log").write_text("[2026-01-01 00:00:00,000] ERROR The playbook found this line (kafka.Kafka$)\n")
    hosts["broker1"]["seglens_logs"] = str(work / "server.log")
    results = work / "seglens-results"
    results.mkdir()
    with open(results / "broker2.jsonl", "w") as earlier_run:
        subprocess.run([SEGLENS, "check", "--jsonl", hosts["broker2"]["seglens_log_dirs"]], stdout=earlier_run)

    ansible = start_playbook(work, hosts, cleanup)
    wait_for(work / "running", ansible)
    kill_with_descendants(servers["broker2"])
    assert ansible.wait(PATIENCE_SECONDS) == 4  # a host is unreachable
    assert (work / "priority").read_text() == "19 idle\n"
    assert not list(work.glob("broker[13]-home/seglens.*"))

    merge = subprocess.run([SEGLENS, "report", "--json", "--from", *sorted(results.iterdir())], stdout=subprocess.PIPE)
    print(merge.stdout.decode())
    report = json.loads(merge.stdout)
    assert merge.returncode == 1
    assert [host["status"] for host in report["hosts"]] == ["checked", "not-checked", "checked", "not-checked"]
    assert "unreachable" in report["hosts"][1]["reason"]
    assert "bottomless" in report["hosts"][3]["reason"]
    hosts_of = {cause["id"]: [host["host"] for host in cause["hosts"]] for cause in report["causes"]}
    assert hosts_of["replica-diverged"] == ["broker3"]
    assert "The playbook found this line" in (results / "broker1.jsonl").read_text()
    follow_merged_steps(work, hosts)


with tempfile.TemporaryDirectory() as directory, contextlib.ExitStack() as stack:
    main(Path(directory), stack)
