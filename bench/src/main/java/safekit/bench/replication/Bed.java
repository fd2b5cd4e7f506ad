package safekit.bench.replication;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import safekit.bench.figures.Report;
import safekit.bench.inside.Inside;
import safekit.bench.job.Damage;
import safekit.lab.host.Await;
import safekit.lab.host.LabHost;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/**
 * All directories that are compared. They exist at the same time on the same disk: a plain one, one
 * below a native passthrough file system, three below our file system on a lone node, and
 * replicated ones with either kind of acknowledgement. The property `safekit.before` may name the
 * dist tree of an earlier release, which then gets directories too.
 */
final class Bed {
    private static final Duration MOUNTED = Duration.ofSeconds(20);
    private static final Duration FILLED = Duration.ofMinutes(10);
    private static final int FIRST_NUMBER = 2;
    private static final String RECEIPT = "async='second'";
    private static final String BOTH_DISKS = "async='none'";
    private static final String COLLECTED = RECEIPT + " writeback='on'";

    /** A directory with many files, below the directory of the module that runs alone. */
    static final String NAMES = "names";

    final Pair pair;
    final List<Target> targets = new ArrayList<>();

    /** The modules that replicate some of the directories; the names are the same. */
    final List<Mirror> mirrors = new ArrayList<>();

    /**
     * Prepares everything on a pair whose own module was never started, with this many files that
     * nobody has looked at.
     */
    Bed(Pair pair, Report report, int names) {
        this.pair = pair;
        LabHost host = pair.node1().host();
        Path disk = host.disk();
        pair.node1().sh("mkdir -p plain").orThrow();
        targets.add(new Target(Target.RAW, disk.resolve("plain")));
        if (Passthrough.mount(host, report)) {
            targets.add(new Target(Target.NATIVE, disk.resolve("native")));
        }
        targets.add(untracked(host));
        Release today = Release.of(pair);
        var alone = new Mirror(today, Target.ALONE, nextNumber(), RECEIPT);
        List<String> line = Inside.worker(host, Damage.class);
        line.addAll(List.of("names", alone.directory().resolve(NAMES).toString(), "" + names));
        host.exec(FILLED, line.toArray(String[]::new)).orThrow();
        add(alone.alone());
        addPairs(today, name -> name);
        String earlier = System.getProperty("safekit.before", "");
        if (!earlier.isEmpty()) {
            addEarlier(Release.beside(pair, Path.of(earlier).toAbsolutePath()));
        }
        if (Gluster.mount(pair, report)) {
            targets.add(new Target(Target.GLUSTER, disk.resolve("gluster/mount")));
        }
    }

    /** Adds modules of an earlier release that are configured as those of today. */
    private void addEarlier(Release earlier) {
        add(new Mirror(earlier, Target.before(Target.ALONE), nextNumber(), RECEIPT).alone());
        addPairs(earlier, Target::before);
    }

    private void addPairs(Release release, UnaryOperator<String> named) {
        addPair(release, named.apply(Target.SECOND), RECEIPT);
        addPair(release, named.apply(Target.NONE), BOTH_DISKS);
        addPair(release, named.apply(Target.WRITEBACK), COLLECTED);
    }

    private void addPair(Release release, String name, String rfs) {
        add(new Mirror(release, name, nextNumber(), rfs).alone().joined());
    }

    /** The ports of a module follow from its number, so no two modules share one. */
    private int nextNumber() {
        return FIRST_NUMBER + mirrors.size();
    }

    /** The nodes on which this module runs. */
    List<Node> nodes(Mirror mirror) {
        return mirror.name().startsWith(Target.ALONE) ? List.of(pair.node1()) : pair.nodes();
    }

    private void add(Mirror mirror) {
        targets.add(new Target(mirror.name(), mirror.directory()));
        mirrors.add(mirror);
    }

    private Target untracked(LabHost host) {
        Path directory = host.disk().resolve("untracked");
        Path output = host.disk().resolve("untracked.out");
        Path library = pair.node1().safe().resolve("private/lib/safekit-linux.jar");
        List<String> line = Inside.server(host, Untracked.class, List.of(library));
        line.add(directory.toString());
        host.launch(output, line.toArray(String[]::new));
        Await.until(
                "the unreplicated file system is mounted",
                MOUNTED,
                () -> pair.node1().sh("grep mounted " + output).succeeded());
        return new Target(Target.UNTRACKED, directory);
    }
}
