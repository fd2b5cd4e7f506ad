package safekit.core.replication.quarantine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import safekit.core.config.module.replication.Image;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/** Everything that is noted about one quarantine, in memory. Not thread-safe. */
public final class Manifest {
    private final ManifestLine.Heading heading;
    private final SortedMap<Integer, Bytes> roots = new TreeMap<>();
    private final SortedMap<Integer, ManifestLine.Kept> kept = new TreeMap<>();
    private final Map<Integer, List<ManifestLine.Zone>> zones = new TreeMap<>();
    private final Map<Integer, List<ManifestLine.Lost>> lost = new TreeMap<>();
    private final Map<Integer, List<ManifestLine.Extended>> extended = new TreeMap<>();
    private final List<ManifestLine.Removed> removed = new ArrayList<>();
    private boolean complete;

    /** A quarantine that keeps nothing yet. */
    public Manifest(ManifestLine.Heading heading) {
        this.heading = heading;
    }

    /** Puts together what these lines say. */
    public static Manifest of(List<String> lines) throws Refused {
        Optional<ManifestLine> first =
                lines.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ManifestLine.parse(lines.getFirst()));
        if (!(first.orElse(null) instanceof ManifestLine.Heading heading)) {
            throw new Refused(Refusal.Reason.MALFORMED, "a manifest without its first line");
        }
        var all = new Manifest(heading);
        for (String line : lines.subList(1, lines.size())) {
            all.add(ManifestLine.parse(line));
        }
        return all;
    }

    /** Adds a record. There can be only one heading. */
    public void add(ManifestLine entry) {
        switch (entry) {
            case ManifestLine.Heading _ -> {}
            case ManifestLine.Root root -> roots.put(root.directory(), root.path());
            case ManifestLine.Kept one -> kept.put(one.number(), one);
            case ManifestLine.Zone zone -> list(zones, zone.number()).add(zone);
            case ManifestLine.Lost bytes -> list(lost, bytes.number()).add(bytes);
            case ManifestLine.Extended one -> list(extended, one.number()).add(one);
            case ManifestLine.Removed name -> removed.add(name);
            case ManifestLine.Complete() -> complete = true;
        }
    }

    private static <T> List<T> list(Map<Integer, List<T>> of, int number) {
        return of.computeIfAbsent(number, _ -> new ArrayList<>());
    }

    public ManifestLine.Heading heading() {
        return heading;
    }

    /** The paths of the replicated directories, by number. */
    public SortedMap<Integer, Bytes> roots() {
        return Collections.unmodifiableSortedMap(roots);
    }

    /** The files and directories that are kept, by number. */
    public SortedMap<Integer, ManifestLine.Kept> kept() {
        return Collections.unmodifiableSortedMap(kept);
    }

    /** The parts of this file that are kept. */
    public List<ManifestLine.Zone> zones(int number) {
        return List.copyOf(zones.getOrDefault(number, List.of()));
    }

    /** The parts of this file that were overwritten and not kept. */
    public List<ManifestLine.Lost> lost(int number) {
        return List.copyOf(lost.getOrDefault(number, List.of()));
    }

    /** The extended attributes of this file or directory. */
    public List<ManifestLine.Extended> extended(int number) {
        return List.copyOf(extended.getOrDefault(number, List.of()));
    }

    /** The names that this node had removed and that came back. */
    public List<ManifestLine.Removed> removed() {
        return List.copyOf(removed);
    }

    /** Whether the quarantine is complete, so that nothing more will be added. */
    public boolean complete() {
        return complete;
    }

    /** How many bytes are kept. */
    public long bytes() {
        return zones.values().stream()
                .flatMap(List::stream)
                .mapToLong(ManifestLine.Zone::length)
                .sum();
    }

    /** How many bytes were overwritten and not kept. */
    public long lostBytes() {
        return lost.values().stream()
                .flatMap(List::stream)
                .mapToLong(ManifestLine.Lost::length)
                .sum();
    }

    /** Whether all bytes of this file are kept. */
    public boolean whole(int number) {
        return isFinished(number) && lost(number).isEmpty();
    }

    /**
     * Whether nothing more of this file will be saved. If it has holes or lost parts, an empty zone
     * marks its end. In an image, the last extent does too.
     */
    public boolean isFinished(int number) {
        ManifestLine.Kept one = kept.get(number);
        if (one == null) {
            return false;
        }
        boolean isImage =
                new String(one.path().toArray(), StandardCharsets.UTF_8).equals(Image.FILE);
        List<ManifestLine.Zone> all = zones(number);
        return all.stream().mapToLong(ManifestLine.Zone::length).sum() == one.size()
                || all.stream()
                        .filter(zone -> zone.length() == 0 || isImage)
                        .anyMatch(zone -> zone.offset() + zone.length() == one.size());
    }
}
