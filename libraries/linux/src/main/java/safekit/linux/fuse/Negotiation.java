package safekit.linux.fuse;

import safekit.linux.sys.Errno;
import safekit.linux.sys.Memory;
import safekit.linux.sys.ResourceLimits;

/**
 * Answers the first request, in which the kernel offers its features: says which of them we use.
 */
final class Negotiation {
    private static final int MAJOR = 7;
    private static final int MINOR = 45;
    // Attributes of times in nanoseconds, INIT_EXT and MAX_PAGES: kernel 4.20.
    private static final int OLDEST_MINOR = 28;
    private static final int BODY_BYTES = 64;
    private static final int MAXIMUM_READAHEAD = 1 << 20;
    private static final int MAXIMUM_BACKGROUND = 64;
    private static final int CONGESTION = 48;
    private static final int PAGES = Exchange.MAXIMUM_WRITE / ResourceLimits.pageSize();

    private static final int FLAGS_2 = 16;
    private static final int DIRECT_IO_ALLOW_MMAP = 1 << (36 - 32);
    private static final int PASSTHROUGH = 1 << (37 - 32);
    private static final int REQUEST_TIMEOUT = 1 << (42 - 32);
    private static final int HAS_SYNCFS = 1 << (44 - 32);

    private Negotiation() {}

    static int answer(Exchange x, MountState served) {
        FuseOptions options = served.options;
        int major = x.request.intAt(0);
        int minor = x.request.intAt(4);
        int readahead = x.request.intAt(8);
        int offered = x.request.intAt(12);
        if (major < MAJOR || (major == MAJOR && minor < OLDEST_MINOR)) {
            return -Errno.EPROTO;
        }
        long at = x.answer.body();
        Memory.zero(at, BODY_BYTES);
        Memory.putInt(at, MAJOR);
        Memory.putInt(at + 4, Math.min(minor, MINOR));
        if (major > MAJOR) {
            // The kernel will ask again in the version that we answer with.
            Memory.putInt(at + 4, MINOR);
            return BODY_BYTES;
        }
        int wanted = InitFlags.TAKEN | (options.writeback() ? InitFlags.WRITEBACK : 0);
        wanted |= options.image() ? InitFlags.ASYNC_DIO : 0;
        wanted |= served.isSnapshot() ? InitFlags.EXPORT_SUPPORT : 0;
        Memory.putInt(at + 8, Math.max(readahead, MAXIMUM_READAHEAD));
        Memory.putInt(at + 12, wanted & offered);
        served.extendedXattr = (offered & InitFlags.SETXATTR_EXT) != 0;
        Memory.putShort(at + 16, (short) MAXIMUM_BACKGROUND);
        Memory.putShort(at + 18, (short) CONGESTION);
        Memory.putInt(at + 20, options.maximumWrite());
        Memory.putInt(at + 24, 1);
        Memory.putShort(at + 28, (short) PAGES);
        if ((offered & InitFlags.EXTENDED) != 0 && x.request.has(FLAGS_2 + 4)) {
            extended(x, served, at);
        }
        return BODY_BYTES;
    }

    /** Answers the flags above bit 31 and the fields that belong to them. */
    private static void extended(Exchange x, MountState served, long at) {
        int offered = x.request.intAt(FLAGS_2);
        int taken = offered & HAS_SYNCFS;
        if (taken != 0 && served.ownsCache()) {
            // Opened now, it also gets the errors that a checkpoint sees first.
            int _ = served.syncDescriptor();
        }
        if ((offered & DIRECT_IO_ALLOW_MMAP) != 0 && !served.options.writeback()) {
            taken |= DIRECT_IO_ALLOW_MMAP;
            served.cacheModes.enable();
        }
        if ((offered & PASSTHROUGH) != 0 && !served.options.writeback()) {
            taken |= PASSTHROUGH;
            Memory.putInt(at + 36, 1); // max_stack_depth: what is below us is not stacked.
            served.backings.enable();
        }
        if ((offered & REQUEST_TIMEOUT) != 0) {
            taken |= REQUEST_TIMEOUT;
            Memory.putShort(at + 40, (short) served.options.requestTimeout().toSeconds());
        }
        Memory.putInt(at + 32, taken);
    }
}
