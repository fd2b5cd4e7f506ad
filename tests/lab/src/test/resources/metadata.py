"""metadata.py fill|change DIRECTORY SEED gives files random metadata; metadata.py list DIRECTORY prints it.

A directory named "synced" gets what synced files can be: regular files with one name each, whose times do not count.
"""

import hashlib
import os
import random
import stat
import struct
import sys

ANY = 0xFFFFFFFF
TYPES = [stat.S_IFREG, stat.S_IFDIR, stat.S_IFLNK, stat.S_IFIFO, stat.S_IFCHR]
SYNCED = os.path.basename(sys.argv[2]) == "synced"


def acl(luck):
    """An owner, a named user, the group, a named group, the mask and others."""
    ids = [(1, ANY), (2, luck.randrange(10, 99)), (4, ANY), (8, luck.randrange(10, 99)), (16, ANY), (32, ANY)]
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHI", tag, luck.randrange(8), id) for tag, id in ids)


def attributes(kind, luck):
    found = {"trusted.note": luck.randbytes(9), "security.NTACL": luck.randbytes(200)}
    if kind != stat.S_IFLNK:
        found["system.posix_acl_access"] = acl(luck)
    if kind == stat.S_IFDIR:
        found["system.posix_acl_default"] = acl(luck)
    if kind in (stat.S_IFDIR, stat.S_IFREG):
        found["user.note"] = luck.randbytes(luck.randrange(100))
    if kind == stat.S_IFREG:
        found["security.capability"] = struct.pack("<5I", 0x02000001, 1 << luck.randrange(32), 0, 0, 0)
    return found


def decorate(path, luck, share):
    """The owner comes first, because a new one removes capabilities and set-uid bits."""
    kind = stat.S_IFMT(os.lstat(path).st_mode)
    os.lchown(path, luck.randrange(70000), luck.randrange(70000))
    if kind != stat.S_IFLNK:
        os.chmod(path, luck.randrange(0o10000))
    for name, value in attributes(kind, luck).items():
        if luck.random() < share:
            os.setxattr(path, name, value, follow_symlinks=False)
        elif name in os.listxattr(path, follow_symlinks=False):
            os.removexattr(path, name, follow_symlinks=False)
    os.utime(path, ns=(0, luck.randrange(10**18)), follow_symlinks=False)


def paths(top):
    below = [os.path.join(parent, name) for parent, dirs, files in os.walk(top) for name in dirs + files]
    return sorted(below) if SYNCED else [top] + sorted(below)


def fill(top, luck):
    os.makedirs(top, exist_ok=True)
    parents = [top]
    types = [stat.S_IFREG] if SYNCED else TYPES
    for number, kind in enumerate(types * 5):
        path = os.path.join(luck.choice(parents), "%d-%d" % (number, luck.randrange(10**9)))
        if kind == stat.S_IFDIR:
            os.mkdir(path)
            parents.append(path)
        elif kind == stat.S_IFLNK:
            os.symlink("nowhere", path)
        elif kind == stat.S_IFREG:
            with open(path, "wb") as file:
                file.write(luck.randbytes(luck.choice([0, 100, 2 << 20])))
            if not SYNCED:
                os.link(path, path + "-link")
        else:
            os.mknod(path, kind | 0o600, os.makedev(1, 3))
        # The first file of each type gets every attribute, and the last keeps what it has inherited.
        if number < len(types) * 4:
            decorate(path, luck, 1 if number < len(types) else 0.5)


def change(top, luck):
    for path in paths(top):
        if luck.random() < 0.5:
            decorate(path, luck, 0.5)


def describe(top):
    for path in paths(top):
        status = os.lstat(path)
        fields = [os.path.relpath(path, top), oct(status.st_mode), status.st_uid, status.st_gid]
        fields.append(0 if SYNCED else status.st_mtime_ns)
        if stat.S_ISREG(status.st_mode):
            with open(path, "rb") as file:
                fields += [status.st_nlink, hashlib.sha256(file.read()).hexdigest()[:8]]
        for name in sorted(os.listxattr(path, follow_symlinks=False)):
            value = os.getxattr(path, name, follow_symlinks=False)
            fields.append(name + "=" + hashlib.sha256(value).hexdigest()[:8])
        print(*fields, status.st_rdev)


if sys.argv[1] == "list":
    describe(sys.argv[2])
else:
    {"fill": fill, "change": change}[sys.argv[1]](sys.argv[2], random.Random(int(sys.argv[3])))
    for each in paths(sys.argv[2]):
        if not os.path.islink(each) and (os.path.isfile(each) or os.path.isdir(each)):
            descriptor = os.open(each, os.O_RDONLY)
            os.fsync(descriptor)
            os.close(descriptor)
