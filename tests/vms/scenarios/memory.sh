# shellcheck shell=bash disable=SC2154 # sourced by ../run
# A query exhausts the memory of the primary. The OOM killer must choose PostgreSQL and spare SafeKit.
# A child has the command line of its parent until it has loaded its own program, but only one thread.
safekit_processes() {
    on "$1" ps -ww -eo pid,nlwp,args | awk '$2 > 1 && /safekit\.node\.(admin|module)\.Main/ { print $1 }'
}
oom_victims() { on "$1" dmesg | sed -n 's/.*Out of memory: Killed process [0-9]* (\([^)]*\)).*/\1/p' | sort -u; }

starved=$primary
# User-Mode Linux hangs for good if its network driver gets no memory.
on "$starved" sysctl -q vm.min_free_kbytes=24000
processes=$(safekit_processes "$starved")
[ "$(wc -l <<<"$processes")" = 2 ] || fail "expected safeadmin and one module process, not: $processes"
# Linux 6.1 can thrash for many minutes before it kills. After 10 s, ask it to choose a victim.
# The thrashing begins long before the last page cache is gone, and must not slow this program down.
on "$starved" tee /run/limit-thrashing >/dev/null <<'END'
syscall(151, 3) == 0 or die "mlockall: $!";
sub figure { open my $file, '<', "/proc/$_[0]" or die $!; (map /^$_[1]\s+(\d+)/, <$file>)[0] }
sleep 1 until figure('meminfo', 'MemAvailable:') < 32000;
sleep 10;
exit if figure('vmstat', 'oom_kill');
open my $trigger, '>', '/proc/sysrq-trigger' or die $!;
print $trigger 'f';
END
on "$starved" systemd-run --quiet --nice=-20 perl /run/limit-thrashing
if sql "$(address_of "$starved") keepalives_idle=$deadline keepalives_count=1" \
    -c "set work_mem = '100GB'; set jit = off; set statement_timeout = '${deadline}s'" \
    -c "select count(distinct repeat('x', 100000) || n) from generate_series(1, 100000) n" 2>>"$work/client.log"; then
    fail "the query did not exhaust the memory"
fi
[ "$(oom_victims "$starved")" = postgres ] || fail "the OOM killer chose: $(oom_victims "$starved")"
await has_acknowledged $(($(acknowledged) + 20))
# The kernel can thrash for longer than the arbiter's timeout before it kills, so a failover is correct too.
if has_vip "$secondary" >/dev/null; then exchange_roles; fi
await_pair
survivors=$(safekit_processes "$starved")
[ "$survivors" = "$processes" ] || fail "SafeKit's processes were ${processes//$'\n'/ }, and are ${survivors//$'\n'/ }"
