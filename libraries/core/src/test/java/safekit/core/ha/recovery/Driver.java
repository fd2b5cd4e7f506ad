package safekit.core.ha.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Observation.Sample;

/** Steps {@link Recovery} for a mirror with one service and its checker. */
final class Driver {
    static final String CHECKER = "tcp.db";
    static final String PROCESS = "proc.db";

    final Map<String, String> resources = new HashMap<>();
    final ModuleConfig config;
    final MonitoredProcess server;
    Recovery state = Recovery.INITIAL;
    ModuleState role = ModuleState.PRIM;
    Standby peer = Standby.UNABLE;
    String script = "";
    boolean supervised = true;
    boolean writesWait;
    long now = 3_600_000;

    Driver(String recovery) {
        String xml =
                """
                <safe><service mode="mirror" recovery="%s">
                  <heart><heartbeat name="default"/></heart>
                  <errd><services names="db" class="prim" action="restart"/></errd>
                  <check>
                    <tcp ident="db" when="prim" action="restart"><to addr="127.0.0.1" port="80"/></tcp>
                  </check>
                  <user><var name="SERVICES" value="db"/></user>
                </service></safe>
                """
                        .formatted(recovery);
        config = ModuleReader.read("userconfig.xml", xml, Map.of()).usable();
        server = config.processes().getFirst();
    }

    Situation situation() {
        List<String> monitored = List.of(PROCESS, CHECKER);
        return new Situation(
                now,
                0,
                config,
                true,
                script,
                Map.copyOf(resources),
                monitored,
                List.of(),
                false,
                false);
    }

    List<Effect> observe(Observation seen) {
        Recovery.Step step = Recovery.step(state, seen, situation());
        state = step.next();
        return step.effects();
    }

    /** Returns only the kills, restarts and failovers. */
    List<Effect> tick() {
        boolean ready = script.isEmpty();
        var shown = new DisplayState(role, ready ? Substate.Ready : Substate.Transient);
        var other = new Observation.Peer(peer, peer, writesWait);
        var effects =
                new ArrayList<>(observe(new Observation.Tick(shown, supervised, ready, other)));
        effects.removeIf(each ->
                each instanceof Effect.StartSampling
                        || each instanceof Effect.StopSampling
                        || each instanceof Effect.ProbeAgain
                        || each instanceof Effect.Attribute);
        return effects;
    }

    /** Lets one interval pass. */
    List<Effect> sample(boolean busy, boolean suspended, int sockets) {
        now += Sample.INTERVAL.toMillis();
        var usage = new Sample.Usage(1, 0, 0, busy, sockets);
        var found = new Sample.Server(server, usage, 0, suspended, true);
        observe(new Sample(List.of(found), Sample.Usage.NONE));
        return tick();
    }

    List<Effect> crashes() {
        resources.put(PROCESS, "down");
        observe(new Observation.ProcessFailed(server, command(Command.restart)));
        return tick();
    }

    void checkFails(Symptom symptom) {
        resources.put(CHECKER, "down");
        observe(new Observation.CheckFailed(CHECKER, symptom));
        tick();
    }

    List<Effect> ruleFires(Command action) {
        observe(new Observation.RuleFired("t_db", List.of(CHECKER), command(action)));
        return tick();
    }

    void worksFor(long millis) {
        resources.putAll(Map.of(PROCESS, "up", CHECKER, "up"));
        tick();
        tick();
        now += millis;
        tick();
    }

    /** The node becomes the secondary, and then the primary again. */
    void getsRoleBack() {
        resources.clear();
        role = ModuleState.SECOND;
        tick();
        role = ModuleState.PRIM;
        tick();
    }

    static ModuleCommand command(Command command) {
        return ModuleCommand.automatic("errd", command);
    }
}
