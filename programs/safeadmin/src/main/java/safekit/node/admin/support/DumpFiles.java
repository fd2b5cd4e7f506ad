package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.support.Csv;
import safekit.core.diagnostics.support.Redactor;

/**
 * The files of a dump while tasks collect them in parallel. All text is masked and limited in size
 * here, and a task that fails or hangs only leaves a line in {@code missing.txt}. Thread-safe.
 */
final class DumpFiles {
    static final String MISSING = "missing.txt";
    static final int MAX_FILE_BYTES = 8 << 20;
    static final long MAX_TOTAL_BYTES = 48 << 20;

    private final Redactor redactor;
    private final TimeLimit deadline;
    private final Map<String, TimeLimit.Pending<?>> tasks = new LinkedHashMap<>();
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedMap<String, String> failures = new TreeMap<>();
    private final SortedMap<String, String> omissions = new TreeMap<>();
    private long size;

    /** Adds any number of files. */
    interface Task {
        void run() throws IOException, SQLException, CommandFailed;
    }

    /**
     * @param files by their relative paths
     * @param warnings the failures, one line for each cause
     */
    record Result(SortedMap<String, byte[]> files, List<String> warnings) {
        long size() {
            return files.values().stream().mapToLong(each -> each.length).sum();
        }
    }

    DumpFiles(Redactor redactor, TimeLimit deadline) {
        this.redactor = redactor;
        this.deadline = deadline;
    }

    /**
     * @param what names the task's files in {@code missing.txt}
     */
    synchronized void start(String what, Task task) {
        tasks.put(
                what,
                deadline.start(() -> {
                    task.run();
                    return what;
                }));
    }

    /** Starts work whose result tasks wait for, with the same deadline. */
    <T> TimeLimit.Pending<T> prepare(Callable<T> work) {
        return deadline.start(work);
    }

    void startFile(String name, Callable<String> text) {
        TimeLimit.Pending<String> pending = prepare(text);
        start(name, () -> add(name, pending.await()));
    }

    void add(String name, String text) {
        store(name, "", redactor.mask(text));
    }

    /** Masks each cell before it is quoted, which could change the spelling of a secret. */
    void addTable(String name, String header, List<? extends List<?>> rows) {
        var text = new StringBuilder();
        for (List<?> row : rows) {
            text.append(Csv.row(row.stream().map(this::masked).toList()));
        }
        store(name, header + "\r\n", text.toString());
    }

    private Object masked(Object cell) {
        return cell instanceof String text ? redactor.mask(text) : cell;
    }

    private void store(String name, String header, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        int start = TextFiles.startOfTail(bytes, MAX_FILE_BYTES - header.length());
        if (start > 0) {
            omitBeginning(name);
        }
        byte[] kept =
                (header + new String(bytes, start, bytes.length - start, UTF_8)).getBytes(UTF_8);
        synchronized (this) {
            if (size + kept.length > MAX_TOTAL_BYTES) {
                fail(
                        name,
                        "the dump has reached its limit of %d MiB"
                                .formatted(MAX_TOTAL_BYTES >> 20));
            } else {
                size += kept.length;
                files.put(name, kept);
            }
        }
    }

    void omitBeginning(String name) {
        omit(name, "the older lines exceed the size limit");
    }

    /** Notes something that is left out by design, and needs no warning. */
    synchronized void omit(String what, String why) {
        omissions.put(what, why);
    }

    synchronized void fail(String what, String why) {
        failures.put(what, redactor.mask(why).strip().replaceAll("\\s+", " "));
    }

    /** Waits for the tasks until the deadline. What a task adds later is ignored. */
    Result finish() {
        Map<String, TimeLimit.Pending<?>> started;
        synchronized (this) {
            started = new LinkedHashMap<>(tasks);
        }
        started.forEach((what, task) -> {
            try {
                var _ = task.await();
            } catch (CommandFailed failed) {
                fail(what, failed.sentence());
            }
        });
        return result();
    }

    private synchronized Result result() {
        var byCause = new LinkedHashMap<String, List<String>>();
        failures.forEach(
                (what, why) -> byCause.computeIfAbsent(why, _ -> new ArrayList<>()).add(what));
        var warnings = new ArrayList<String>();
        byCause.forEach((why, names) ->
                warnings.add("missing %s: %s".formatted(String.join(", ", names), why)));
        var report = new StringBuilder();
        failures.forEach((what, why) -> report.append("FAILED   %s: %s\n".formatted(what, why)));
        omissions.forEach((what, why) -> report.append("OMITTED  %s: %s\n".formatted(what, why)));
        var all = new TreeMap<>(files);
        all.put(MISSING, report.toString().getBytes(UTF_8));
        return new Result(all, warnings);
    }
}
