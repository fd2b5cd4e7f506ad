"""Changes a directory in numbered steps, or checks a copy of it: files.py write|check DIRECTORY

A step is committed by appending its number and a random seed to the file "ledger", from which all
other content follows. As in a database, an interrupted step is repeated after a crash.
"""

import itertools
import os
import random
import sys
import time
from pathlib import Path

BATCH = 20
LIFETIME = 100
BLOCK = 4096
SLOTS = 251
STRIDE = 12 * BLOCK  # The table spans three extents.


def content(seed):
    return random.Random(seed).randbytes(BLOCK)


def batch(number):
    return f"batch{(number - 1) // BATCH}"


def sync(directory):
    descriptor = os.open(directory, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def store(name, offset, data):
    descriptor = os.open(name, os.O_WRONLY | os.O_CREAT, 0o644)
    os.pwrite(descriptor, data, offset)
    os.fsync(descriptor)
    os.close(descriptor)


def step(number):
    seed = random.getrandbits(32)
    if number % BATCH:
        os.makedirs("open", exist_ok=True)
        store("draft", 0, content(seed))
        os.rename("draft", f"open/{number}")
        sync("open")
    elif os.path.exists("open"):
        os.rename("open", batch(number))
        sync(".")
    if number % 2 and number > LIFETIME:
        Path(batch(number - LIFETIME), str(number - LIFETIME)).unlink(missing_ok=True)
        sync(batch(number - LIFETIME))
    store("table", number % SLOTS * STRIDE, content(seed))
    line = b"%15d %15d\n" % (number, seed)
    store("ledger", (number - 1) * len(line), line)


def ledger():
    lines = Path("ledger").read_text().splitlines() if os.path.exists("ledger") else []
    entries = [tuple(map(int, line.split())) for line in lines]
    assert [number for number, _ in entries] == list(range(1, len(lines) + 1)), "the ledger has a gap"
    return entries


def write(name):
    for number in itertools.count(len(ledger()) + 1):
        step(number)
        os.write(1, f"{time.time_ns() // 1_000_000} {name} {number}\n".encode())
        time.sleep(0.3)


def check(name):
    last = len(ledger()) + 1
    step(last)
    table = bytearray(min(last, SLOTS - 1) * STRIDE + BLOCK)
    expected = {"table": table}
    for number, seed in ledger():
        offset = number % SLOTS * STRIDE
        table[offset : offset + BLOCK] = content(seed)
        if number % BATCH and not (number % 2 and number + LIFETIME <= last):
            directory = "open" if batch(number) == batch(last + 1) else batch(number)
            expected[f"{directory}/{number}"] = content(seed)
    found = {str(path): path.read_bytes() for path in Path().rglob("*") if path.is_file()}
    del found["ledger"]
    wrong = sorted(path for path in expected | found if expected.get(path) != found.get(path))
    assert not wrong, f"{name} is wrong after step {last}: {wrong}"
    print(name, last - 1)


os.chdir(sys.argv[2])
{"write": write, "check": check}[sys.argv[1]](Path.cwd().name)
