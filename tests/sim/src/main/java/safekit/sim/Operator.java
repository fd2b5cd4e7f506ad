package safekit.sim;

import java.util.List;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.mirror.Settings;
import safekit.sim.chance.Draw;
import safekit.sim.network.Network;

/**
 * Plays what an administrator does to the two modules on an ordinary day: a configuration that
 * changes on one node first, and on the other one later or never; orders that are given twice, on
 * both nodes at once, or in the wrong order; a restart of safeadmin.
 */
final class Operator {
    private static final List<Command> ORDERS =
            List.of(
                    Command.stop,
                    Command.swap,
                    Command.stopstart,
                    Command.restart,
                    Command.start,
                    Command.second);

    private final World world;
    private final Draw draw;
    private boolean changed;

    Operator(World world, Draw draw) {
        this.world = world;
        this.draw = draw;
    }

    /** Does something now and then. */
    void something() {
        if (!draw.oneIn(8)) {
            return;
        }
        Host host = world.hosts[draw.below(2)];
        switch (draw.below(6)) {
            case 0 ->
                    changes(
                            host,
                            world.heartbeats(
                                    draw.between(2 * world.timeoutNanos / 3, world.timeoutNanos),
                                    world.protection));
            case 1 ->
                    changes(host, lans(List.of(Network.LANS.get(draw.below(Network.LANS.size())))));
            case 2 -> orders(host, any(), any());
            case 3 -> {
                Command twice = any();
                orders(host, twice, twice);
            }
            case 4 -> onBoth(any(), any());
            default -> host.restartsDaemon(draw.between(world.pulseNanos, 2 * world.timeoutNanos));
        }
    }

    private Command any() {
        return ORDERS.get(draw.below(ORDERS.size()));
    }

    private Settings.Heartbeats lans(List<String> idents) {
        long timeout = world.timeoutNanos;
        return new Settings.Heartbeats(
                world.pulseNanos,
                timeout,
                idents.stream().map(_ -> timeout).toList(),
                idents,
                world.protection);
    }

    /**
     * Changes one host. The other host follows at once, after a while, or only when everything is
     * repaired.
     */
    private void changes(Host first, Settings.Heartbeats hearing) {
        world.trace(() -> "N" + first.index + " IS CONFIGURED " + hearing);
        changed = true;
        Host other = world.peer(first);
        if (hearing.lanIdents().size() < Network.LANS.size()) {
            // Otherwise the two hosts might have no heartbeat in common.
            other.hearsAs(lans(Network.LANS));
        }
        first.hearsAs(hearing);
        if (!draw.oneIn(3)) {
            world.agenda.after(
                    draw.between(0, 3 * world.timeoutNanos), () -> follows(other, hearing));
        }
    }

    private void follows(Host other, Settings.Heartbeats hearing) {
        boolean common =
                hearing.lanIdents().stream()
                        .allMatch(ident ->
                                world.network
                                        .lanUsed[Network.LANS.indexOf(ident)][1 - other.index]);
        if (!world.healed && common) {
            world.trace(() -> "N" + other.index + " IS CONFIGURED too");
            other.hearsAs(hearing);
        }
    }

    /** Gives one order after the other, without waiting for the end of the first. */
    private void orders(Host host, Command first, Command second) {
        gives(host, first);
        world.agenda.after(draw.between(0, 2 * world.pulseNanos), () -> gives(host, second));
    }

    private void onBoth(Command one, Command other) {
        gives(world.hosts[0], one);
        gives(world.hosts[1], other);
    }

    /**
     * Gives a command. One that starts a module starts a stopped one, and a running one refuses it.
     */
    private void gives(Host host, Command command) {
        boolean starts = command == Command.start || command == Command.second;
        world.trace(() -> "N" + host.index + " ORDERED " + command);
        if (starts && host.state() == null) {
            host.start(ModuleCommand.by("root", command), false);
        } else if (host.state() != null) {
            ModuleCommand order = ModuleCommand.by("root", command);
            host.raise(now -> new Event.CommandReceived(now, order, 1));
        }
    }

    /** Makes the configuration of both hosts equal again. */
    void finishes() {
        if (changed) {
            for (Host host : world.hosts) {
                host.hearsAs(lans(Network.LANS));
            }
        }
    }
}
