/*
 * Preloaded into User-Mode Linux, which has a fixed buffer for a process's vector registers. The host accepts
 * only a complete XSAVE area, which is larger on CPUs with AMX, so the guest would panic when it starts init.
 * Guests cannot use AMX, so zeros are the right padding. The host ignores what exceeds its own size.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <linux/ptrace.h>
#include <string.h>
#include <sys/uio.h>

static long (*real_ptrace)(int, pid_t, void *, void *);

__attribute__((constructor)) static void find_ptrace(void)
{
    real_ptrace = dlsym(RTLD_NEXT, "ptrace");
}

long ptrace(int request, pid_t pid, void *address, void *data)
{
    static char area[1 << 16]; /* A guest has one CPU. */
    struct iovec padded = {area, sizeof area};

    if (request == PTRACE_SETREGSET && address == (void *)NT_X86_XSTATE) {
        const struct iovec *given = data;
        memcpy(area, given->iov_base, given->iov_len);
        data = &padded;
    }
    return real_ptrace(request, pid, address, data);
}
