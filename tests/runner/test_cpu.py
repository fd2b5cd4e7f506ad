"""Finding the cgroup on different machines, and the measurement of idle CPUs."""
import unittest
from pathlib import Path
from unittest.mock import patch

from .cpu import IdleMeter, own_cgroup

UNIFIED = "30 23 0:26 / /cg/unified rw shared:4 - cgroup2 cgroup2 rw,nsdelegate\n"


class CpuTest(unittest.TestCase):
    def test_cpuacct_is_preferred_unless_it_would_also_change_the_cpu_shares(self) -> None:
        alone = UNIFIED + "31 23 0:27 / /cg/cpuacct rw - cgroup cgroup rw,cpuacct\n"
        shared = UNIFIED + "31 23 0:27 / /cg/cpu rw - cgroup cgroup rw,cpu,cpuacct\n"
        self.assertEqual(own_cgroup(alone, "2:cpuacct:/a\n0::/b\n"), Path("/cg/cpuacct/a"))
        self.assertEqual(own_cgroup(shared, "2:cpu,cpuacct:/a\n0::/b\n"), Path("/cg/unified/b"))

    def test_a_mount_may_show_only_a_part_of_the_hierarchy(self) -> None:
        mount = "30 23 0:26 /box /cg rw - cgroup2 cgroup2 rw\n"
        self.assertEqual(own_cgroup(mount, "0::/box/a\n"), Path("/cg/a"))
        self.assertIsNone(own_cgroup(mount, "0::/other\n"))

    def test_only_the_last_seconds_of_our_own_cpus_count_as_idle(self) -> None:
        with patch("os.sched_getaffinity", return_value={1}):
            meter = IdleMeter(20)
        readings = []
        for now, ticks in ((0, 0), (10, 1000), (20, 2000), (30, 2000), (40, 2000)):
            stat = f"cpu0 0 0 0 {100 * now} 0\ncpu1 0 0 0 {ticks} 0\nctxt 1\n"
            with patch("time.monotonic", return_value=now):
                with patch.object(Path, "read_text", return_value=stat):
                    readings.append(meter.read())
        self.assertEqual(readings, [0, 0, 1, 0.5, 0])
