"""What a report asks the customer to run on the broker's host: the static program, or else the collector. The page
offers both, so that they can go into the same mail, and the script that produces exported records again."""
from dataclasses import dataclass
from pathlib import Path

ELF_MACHINE = slice(18, 20)
PROCESSORS = {62: "x86_64", 183: "aarch64", 21: "ppc64le"}  # by ELF_MACHINE, as `uname -m` names them


@dataclass(frozen=True)
class HostTool:
    path: Path
    processor: str | None = None  # a script runs on any


def processor_of(program: Path) -> str:
    """An image that was built on a recent Mac has a program that most brokers cannot run."""
    with program.open("rb") as file:
        machine = int.from_bytes(file.read(ELF_MACHINE.stop)[ELF_MACHINE], "little")
    return PROCESSORS.get(machine, f"ELF machine {machine}")


def host_tools(static_program: Path, collector: Path) -> dict[str, HostTool]:
    """Those that exist, by the names that they have in a report's commands."""
    tools = {}
    if static_program.is_file():
        tools["seglens"] = HostTool(static_program, processor_of(static_program))
    for name, script in ("seglens-collect", collector), ("seglens-replay", collector.with_name("seglens-replay")):
        if script.is_file():
            tools[name] = HostTool(script)
    return tools
