package safekit.core.ha.mirror;

import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

/**
 * A command, who gave it, and its options.
 *
 * @param command the command
 * @param fullsync whether the next copy between the nodes compares everything
 * @param author the end of the line in the log: "called by" and a name, or a text such as "from
 *     failover rule ip_failure"
 * @param counted whether the order counts for maxloop, because it was not an administrator's own
 * @param services the value of {@code -Services}; empty for all
 * @param since the date of {@code secondforce} in seconds since 1970: what was modified later is
 *     copied; 0 = none
 * @param nosync whether the node that gives its role away by {@code swap} waits for the command
 *     {@code second}
 * @param discard whether the first resync may replace this node's files without saving them
 * @param atOnce whether the peer is known not to run, so that {@code primforce} need not wait for
 *     its timeout
 */
public record ModuleCommand(
        Command command,
        boolean fullsync,
        String author,
        boolean counted,
        String services,
        long since,
        boolean nosync,
        boolean discard,
        boolean atOnce) {

    /** An order without the options of {@code secondforce} and {@code swap}. */
    public ModuleCommand(
            Command command, boolean fullsync, String author, boolean counted, String services) {
        this(command, fullsync, author, counted, services, 0, false, false, false);
    }

    /** The same order with the date of {@code secondforce -d}. */
    public ModuleCommand withSince(long seconds) {
        return new ModuleCommand(
                command, fullsync, author, counted, services, seconds, nosync, discard, atOnce);
    }

    /** The same order as {@code swap nosync}. */
    public ModuleCommand withoutSync() {
        return new ModuleCommand(
                command, fullsync, author, counted, services, since, true, discard, atOnce);
    }

    /** The same order with or without the consent of {@code second discard}. */
    public ModuleCommand withDiscard(boolean consent) {
        return new ModuleCommand(
                command, fullsync, author, counted, services, since, nosync, consent, atOnce);
    }

    /** The same order with or without the wait for a silent peer. */
    public ModuleCommand withAtOnce(boolean chosen) {
        return new ModuleCommand(
                command, fullsync, author, counted, services, since, nosync, discard, chosen);
    }

    private static final String CALLED_BY = "called by ";

    /** A command that an administrator gave on this machine. */
    public static ModuleCommand by(String author, Command command) {
        return new ModuleCommand(command, false, CALLED_BY + author, false, "");
    }

    /** A command of a component, which counts for maxloop. */
    public static ModuleCommand automatic(String author, Command command) {
        return new ModuleCommand(command, false, CALLED_BY + author, true, "");
    }

    /** The begin of the text for an action of a failover rule; the label of the rule follows. */
    public static final String FROM_RULE = "from failover rule ";

    /** The whole text for a start at boot time. */
    public static final String AT_BOOT = "called at boot time";

    /** The start that follows a stopstart, a wait or the death of the process. */
    public static final ModuleCommand AUTOMATIC =
            new ModuleCommand(Command.start, false, "called automatically", true, "");

    /** The start of a module that starts with its machine. */
    public static final ModuleCommand WITH_MACHINE =
            new ModuleCommand(Command.start, false, AT_BOOT, false, "");

    /** Whether this user, script or component gave the order. */
    public boolean isBy(String name) {
        return author.equals(CALLED_BY + name);
    }

    /** Scripts report a failed start with a command such as {@code safekit stop -i start_prim}. */
    public boolean reportsFailedStart() {
        return counted
                && author.startsWith(CALLED_BY + "start")
                && (command == Command.stop || command == Command.stopstart);
    }

    /** The line of the module log for this order. */
    public LogLine line() {
        if (author.equals(AUTOMATIC.author())) {
            return Message.START_AUTOMATIC.line();
        }
        if (author.equals(AT_BOOT)) {
            return Message.START_AT_BOOT.line();
        }
        if (author.startsWith(CALLED_BY)) {
            var message = counted ? Message.ACTION_CALLED_BY_COMPONENT : Message.ACTION_CALLED;
            return message.line(command.name(), author.substring(CALLED_BY.length()));
        }
        return Message.ACTION_FROM_RULE.line(command.name(), author.substring(FROM_RULE.length()));
    }
}
