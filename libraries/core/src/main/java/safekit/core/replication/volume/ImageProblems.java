package safekit.core.replication.volume;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.FullVolumes;

/** Decides what is wrong with the image of a replicated directory on this node. */
public record ImageProblems(String module, String directory) {
    private static final long LOW_PERCENT = 10;

    /**
     * Whether the volume can take the rest of the sparse image.
     *
     * @param unallocated the bytes of the image that take no space yet
     */
    public List<Problem> ofVolume(long unallocated, long free) {
        return unallocated <= free
                ? List.of()
                : List.of(
                        of(ProblemCode.IMAGE_EXCEEDS_VOLUME)
                                .with("needed", unallocated >> 20)
                                .with("free", free >> 20));
    }

    /** Whether the mounted image is running out of blocks or inodes. */
    public List<Problem> ofSpace(long size, long free, long inodes, long freeInodes) {
        Text shortage;
        if (free < size / 100 * LOW_PERCENT) {
            shortage = phrase("volume.lowSpace", free >> 20, size >> 20);
        } else if (freeInodes < inodes / 100 * LOW_PERCENT) {
            shortage = phrase("volume.lowInodes", freeInodes, inodes);
        } else {
            return List.of();
        }
        Problem low =
                of(ProblemCode.IMAGE_NEARLY_FULL)
                        .with("shortage", shortage)
                        .fixedBy(command("grow " + Image.largerSize(size)));
        boolean full = FullVolumes.isExhausted(size, free) || (inodes > 0 && freeInodes == 0);
        return List.of(full ? low.with(FullVolumes.EXHAUSTED, true) : low);
    }

    public Problem failed() {
        return of(ProblemCode.IMAGE_FAILED)
                .with(Impact.NOT_SERVING)
                .fixedBy("journalctl --no-pager -k -p warning");
    }

    /** The check before a mount has found damage. The repair begins with a copy of the image. */
    public Problem damaged(String finding, String node) {
        String image = CommandText.shellWord(directory + "/" + Image.FILE);
        return of(ProblemCode.IMAGE_DAMAGED)
                .with("finding", finding)
                .fixedBy(
                        Fix.run("safekit module stop -m " + module).when("when.noGoodCopy"),
                        Fix.run("safekit rfs open -m " + module),
                        Fix.run("cp --sparse=always --backup=numbered %s /root/".formatted(image)),
                        Fix.run("e2fsck -f " + image),
                        Fix.run("safekit keep %s -m %s".formatted(node, module)));
    }

    /** The image could not write its cache when it was unmounted at this time. */
    public Problem writesLost(String time, String error) {
        String acknowledge =
                "safekit acknowledge IMAGE_WRITES_LOST -m %s --reason checked".formatted(module);
        return of(ProblemCode.IMAGE_WRITES_LOST)
                .with("time", time)
                .with("error", error)
                .fixedBy(Fix.run(acknowledge).when("when.filesChecked"));
    }

    /** Judges the names in the directory that the mounted image hides. */
    public List<Problem> ofFilesBeneath(List<String> names) {
        var found = new ArrayList<Problem>();
        if (names.contains(Image.ORIGINALS)) {
            found.add(of(ProblemCode.IMAGE_ORIGINALS_KEPT).fixedBy(command("purge")));
        }
        names.stream()
                .filter(name -> !name.startsWith(Image.PREFIX) && !name.equals("lost+found"))
                .findFirst()
                .map(name -> of(ProblemCode.IMAGE_HIDES_FILES).with("name", name))
                .ifPresent(problem -> found.add(problem.fixedBy(command("recover"))));
        return found;
    }

    private Fix command(String words) {
        return Fix.run(
                "safekit image %s --directory %s -m %s"
                        .formatted(words, CommandText.shellWord(directory), module));
    }

    private Problem of(ProblemCode code) {
        return code.here().in(module).about(directory);
    }
}
