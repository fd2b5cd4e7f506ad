package safekit.core.imports;

import java.util.List;

/** Judges the end of one run of rsync. */
public record RsyncExit(int code, String output) {
    private static final int SOME_FILES_FAILED = 23;
    private static final int FILES_VANISHED = 24;

    /** The errors that no change of a file during the pass explains. */
    public List<String> lastingErrors() {
        return output.lines()
                .filter(line -> line.startsWith("rsync: "))
                .filter(line ->
                        !line.matches(
                                ".*(No such file|No data available|Not a directory|not empty).*"))
                .toList();
    }

    /**
     * A file that changes during a live pass can cause an error, so only the last pass decides.
     * Before version 3.5.3, a pull with one vanished file hides all other errors in its exit code.
     */
    public boolean isSuccess(boolean isLive) {
        return switch (code) {
            case 0 -> true;
            case SOME_FILES_FAILED -> isLive;
            case FILES_VANISHED ->
                    isLive || output.lines().noneMatch(line -> line.startsWith("rsync: "));
            default -> false;
        };
    }
}
