"""Prints what system calls return after a failed write. Usage: errors.py CASE FILE"""

import errno
import os
import sys

PAGE = 4096


def result(call, *arguments) -> str:
    try:
        call(*arguments)
    except OSError as failed:
        return errno.errorcode[failed.errno]
    return "ok"


def reader_closes_first(path: str) -> list[str]:
    writer = os.open(path, os.O_WRONLY | os.O_CREAT)
    os.write(writer, bytes(2 * PAGE))
    result(os.close, os.open(path, os.O_RDONLY))
    return [
        result(os.close, os.dup(writer)),
        result(os.close, os.open(path, os.O_RDONLY)),
        result(os.close, os.open(path, os.O_WRONLY)),
        result(os.close, writer),
    ]


def sync_reports_first(path: str) -> list[str]:
    writer = os.open(path, os.O_WRONLY | os.O_CREAT)
    os.write(writer, bytes(2 * PAGE))
    return [result(os.fsync, writer), result(os.fsync, writer), result(os.close, writer)]


def loss_is_final(path: str) -> list[str]:
    writer = os.open(path, os.O_RDWR | os.O_CREAT)
    os.write(writer, bytes(2 * PAGE))
    first = result(os.fsync, writer)
    os.posix_fadvise(writer, 0, 0, os.POSIX_FADV_DONTNEED)
    directory = os.open(os.path.dirname(path), os.O_RDONLY)
    return [first, result(os.pread, writer, PAGE, 0), result(os.fsync, writer), result(os.fsync, directory)]


print(*globals()[sys.argv[1]](sys.argv[2]))
