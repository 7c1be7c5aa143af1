#!/usr/bin/python3
"""compare.py PROGRAM OTHER_PROGRAM [OPTION...]: runs two builds of seglens_window_bench in turns, and prints ratios."""
import re
import subprocess
import sys

TURNS = 2
TIMED_LINE = re.compile(r"^(.*?) +([0-9.]+) ms\b", re.MULTILINE)


def timed_lines(command: list[str]) -> list[tuple[str, float]]:
    output = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    return [(name, float(milliseconds)) for name, milliseconds in TIMED_LINE.findall(output)]


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    program, other_program, *options = sys.argv[1:]

    ours, theirs = [], []
    for _ in range(TURNS):
        ours.append(timed_lines([program, *options]))
        theirs.append(timed_lines([other_program, *options]))
    names = [name for name, _ in ours[0]]
    if names != [name for name, _ in theirs[0]]:
        sys.exit("The two builds measure different things. Select the parts that both have with --window.")

    print("The window, this build over the other one; goal 1.10 for frames, 1.25 for many partitions")
    for row, name in enumerate(names):
        our_time, their_time = (min(run[row][1] for run in runs) for runs in (ours, theirs))
        ratio = f"{our_time / their_time:.2f}" if their_time > 0 else "-"
        print(f"{name:<56} {ratio:>5}   {our_time:8.1f} ms against {their_time:8.1f} ms")


if __name__ == "__main__":
    main()
