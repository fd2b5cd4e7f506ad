package safekit.core.replication.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.message.CommandText;

/**
 * Recognizes the timers and cron jobs of an application.
 *
 * @param users those that run its services
 * @param directories those of its data and programs
 */
public record ScheduledJobs(Collection<String> users, Collection<String> directories) {
    private static final String GUARD = "systemctl -q is-active ";
    private static final String TIME = "\\s*(?:@(?!reboot)\\w+|[\\d*]\\S*(?:\\s+\\S+){4})\\s+";
    private static final Pattern SYSTEM_JOB = Pattern.compile(TIME + "(\\S+)\\s+(.+)");
    private static final Pattern USER_JOB = Pattern.compile(TIME + "()(.+)");

    /** The path of a command, of an interpreter's script, or after cd. */
    private static final Pattern PROGRAM =
            Pattern.compile(
                    "(?:^|[;&|]\\s*|\\{ path=|\\b(?:cd|nice|(?:ba)?sh|php|python|perl|ruby|node|java)[\\d.]*(?:\\s+-\\S+)*\\s+)[\"']?(?=(/[^\\s;\"']+))");

    private static final Pattern PERIODIC =
            Pattern.compile("/etc/cron\\.(hourly|daily|weekly|monthly)/[^/]+");
    private static final Pattern SHELL =
            Pattern.compile("#!\\s*\\S*/(?:env\\s+)?(?:ba|da|k|z)?sh(?:\\s.*)?");

    /** The account of su, sudo, runuser or start-stop-daemon. */
    private static Pattern asUser(String name) {
        return Pattern.compile(
                "(?:\\b(?:su|runuser)\\s(?:.*\\s)?|\\bsudo\\s(?:.*\\s)?-\\w*u\\s*|--chuid[=\\s]+)[\"']?%s(?![\\w./-])"
                        .formatted(Pattern.quote(name)));
    }

    /**
     * A job of root that only names the application's files among others, such as a backup, is the
     * node's.
     */
    public boolean includes(String user, String command) {
        if (!user.equals("root") && !user.equals("nobody") && users.contains(user)) {
            return true;
        }
        return PROGRAM.matcher(command)
                .results()
                .anyMatch(found -> Paths.isInAny(found.group(1), directories));
    }

    /** Whether another node can get this crontab without running any of its jobs a second time. */
    public static boolean isCopied(String path, String crontab) {
        return !UsedFiles.belongsToNode(path)
                && (isScript(path)
                        || crontab.lines()
                                .allMatch(line ->
                                        line.contains(GUARD) || !line.matches("\\s*[@*\\d].*")));
    }

    /** Whether this is a script in /etc/cron.daily or one of its siblings. */
    public static boolean isScript(String path) {
        return PERIODIC.matcher(path).matches();
    }

    /** Whether such a script runs a program of the application, or a command as its user. */
    public boolean includesScript(String script) {
        List<Pattern> asUser =
                users.stream()
                        .filter(each -> !each.equals("root") && !each.equals("nobody"))
                        .map(ScheduledJobs::asUser)
                        .toList();
        return commands(script).stream()
                .anyMatch(line ->
                        includes("root", line.replaceFirst("^exec\\s+", ""))
                                || asUser.stream().anyMatch(each -> each.matcher(line).find()));
    }

    /** The lines of a script without its comments. */
    public static List<String> commands(String script) {
        return script.replace("\\\n", " ")
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#") && line.length() < 4096)
                .toList();
    }

    /** The script that runs only where this service does. A guard that it has is kept. */
    public static String guardedScript(String script, String service) {
        if (script.contains(GUARD) && script.contains(" || exit 0; ")) {
            return script;
        }
        String[] parts = (script.startsWith("#!") ? script : "#!/bin/sh\n" + script).split("\n", 2);
        String body = parts.length == 2 ? parts[1] : "";
        return SHELL.matcher(parts[0]).matches()
                ? parts[0] + "\n" + guard(service) + "# Only on the primary.\n" + body
                : "#!/usr/bin/env -S sh -c '%sexec %s \"$0\" \"$@\"'\n%s"
                        .formatted(guard(service), parts[0].substring(2).strip(), body);
    }

    /** Needs no SafeKit and no state, so it also holds after a crash and after a release. */
    public static String guard(String service) {
        return GUARD + CommandText.shellWord(service) + " || exit 0; ";
    }

    /**
     * The crontab in which the application's jobs run only where this service does.
     *
     * @param owner empty if each line names its user
     */
    public String guarded(String crontab, String owner, String service) {
        var lines = new ArrayList<String>();
        for (String line : crontab.split("\n", -1)) {
            Matcher job = (owner.isEmpty() ? SYSTEM_JOB : USER_JOB).matcher(line);
            boolean applies =
                    job.matches()
                            && !job.group(2).startsWith(GUARD)
                            && includes(owner + job.group(1), job.group(2));
            lines.add(
                    applies
                            ? line.substring(0, job.start(2)) + guard(service) + job.group(2)
                            : line);
        }
        return String.join("\n", lines);
    }
}
