package safekit.linux.file;

import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** The flags of chattr(1) by which a file cannot be changed: immutable and append-only. */
public final class FileFlags {
    static final long GET = 0x80086601L;
    private static final long SET = 0x40086602L;
    private static final int IMMUTABLE = 0x10;
    private static final int APPEND_ONLY = 0x20;
    public static final int FORBIDDING = IMMUTABLE | APPEND_ONLY;

    private FileFlags() {}

    /**
     * Removes both flags from an open file (not of O_PATH), so that it can be changed.
     *
     * @return which of them it had; 0 = none, also when the file system has no flags
     */
    public static int lift(int descriptor) {
        long room = Scratch.mine().structure();
        if (Files.control(descriptor, GET, room) < 0) {
            return 0;
        }
        int all = Memory.intAt(room);
        int forbidding = all & FORBIDDING;
        Memory.putInt(room, all & ~FORBIDDING);
        return forbidding != 0 && Files.control(descriptor, SET, room) == 0 ? forbidding : 0;
    }

    /** Adds flags, such as those that {@link #lift} removed: 0 or the negated errno. */
    public static int restore(int descriptor, int lifted) {
        long room = Scratch.mine().structure();
        int known = Files.control(descriptor, GET, room);
        if (known < 0) {
            return known;
        }
        Memory.putInt(room, Memory.intAt(room) | lifted);
        return Files.control(descriptor, SET, room);
    }

    /** The flags in the words of chattr(1). */
    public static String words(int flags) {
        return ((flags & IMMUTABLE) != 0 ? "+i" : "") + ((flags & APPEND_ONLY) != 0 ? "+a" : "");
    }
}
