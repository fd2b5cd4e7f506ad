package safekit.linux.fuse;

import safekit.linux.sys.Errno;
import safekit.linux.sys.RefusedRequest;

/**
 * Passes each request to the class that serves it. Serving returns the length of the answer's body,
 * a negated errno, or {@link Exchange#ANSWERED}. All workers share one object; thread-safe.
 */
final class Dispatch {
    private final MountState served;
    private final FileRequests files;
    private final WriteRequests writes;
    private final NameRequests names;
    private final AttributeRequests attributes;
    private final DirectoryRequests directories;

    Dispatch(MountState served) {
        this.served = served;
        files = new FileRequests(served);
        writes = new WriteRequests(served, files);
        names = new NameRequests(served, files);
        attributes = new AttributeRequests(served, files);
        directories = new DirectoryRequests(served);
    }

    /** Serves and answers the request that lies in the exchange's buffer. */
    void serve(Exchange x, int length) {
        int result;
        try {
            x.request.reset(x.requestAddress, length);
            result = served.sink instanceof View view ? view.serve(x, this::result) : result(x);
        } catch (RefusedRequest refused) {
            if (x.changing()) {
                throw new IllegalStateException("refused in the middle of a change", refused);
            }
            result = -refused.errno;
        }
        boolean awaited = length >= Request.HEADER_BYTES && isAwaited(x.request.opcode());
        if (result != Exchange.ANSWERED && awaited) {
            x.reply(x.request.unique(), result);
        }
    }

    private static boolean isAwaited(int opcode) {
        return opcode != FuseOpcode.FORGET
                && opcode != FuseOpcode.BATCH_FORGET
                && opcode != FuseOpcode.INTERRUPT;
    }

    private int result(Exchange x) {
        return switch (x.request.opcode()) {
            case FuseOpcode.READ -> files.read(x);
            case FuseOpcode.WRITE -> writes.write(x);
            case FuseOpcode.FSYNC, FuseOpcode.FSYNCDIR -> writes.sync(x);
            case FuseOpcode.LOOKUP -> names.lookup(x);
            case FuseOpcode.GETATTR -> attributes.attributes(x);
            case FuseOpcode.SETATTR -> attributes.setAttributes(x);
            case FuseOpcode.OPEN -> files.open(x);
            case FuseOpcode.FLUSH -> files.flush(x);
            case FuseOpcode.RELEASE, FuseOpcode.RELEASEDIR -> files.release(x);
            case FuseOpcode.OPENDIR -> directories.open(x);
            case FuseOpcode.READDIR -> directories.read(x);
            case FuseOpcode.READDIRPLUS -> directories.readWithAttributes(x);
            case FuseOpcode.FORGET -> names.forget(x);
            case FuseOpcode.BATCH_FORGET -> names.batchForget(x);
            case FuseOpcode.FALLOCATE -> files.allocate(x);
            case FuseOpcode.LSEEK -> files.seek(x);
            case FuseOpcode.SYNCFS -> writes.syncTree(x);
            case FuseOpcode.STATFS -> attributes.space(x);
            case FuseOpcode.READLINK -> attributes.readLink(x);
            case FuseOpcode.INIT -> Negotiation.answer(x, served);
            case FuseOpcode.DESTROY, FuseOpcode.INTERRUPT -> 0;
            default -> rare(x);
        };
    }

    private int rare(Exchange x) {
        return switch (x.request.opcode()) {
            case FuseOpcode.CREATE -> names.create(x);
            case FuseOpcode.TMPFILE -> names.temporaryFile(x);
            case FuseOpcode.MKDIR -> names.makeDirectory(x);
            case FuseOpcode.MKNOD -> names.makeNode(x);
            case FuseOpcode.SYMLINK -> names.makeSymlink(x);
            case FuseOpcode.LINK -> names.link(x);
            case FuseOpcode.UNLINK -> names.unlink(x);
            case FuseOpcode.RMDIR -> names.removeDirectory(x);
            case FuseOpcode.RENAME -> names.rename(x);
            case FuseOpcode.RENAME2 -> names.rename2(x);
            case FuseOpcode.SETXATTR -> attributes.setExtended(x);
            case FuseOpcode.GETXATTR -> attributes.extended(x);
            case FuseOpcode.LISTXATTR -> attributes.extendedNames(x);
            case FuseOpcode.REMOVEXATTR -> attributes.removeExtended(x);
            // The kernel remembers this answer and does without, or does it itself: ACCESS,
            // COPY_FILE_RANGE, STATX, POLL, BMAP, IOCTL (ENOTTY for the application).
            default -> -Errno.ENOSYS;
        };
    }
}
