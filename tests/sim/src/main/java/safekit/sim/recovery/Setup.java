package safekit.sim.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.service.Mode;
import safekit.sim.chance.Draw;

/**
 * A module with one or two servers, a checker for each, and a helper.
 *
 * @param scriptWaits whether the start script waits until the servers answer
 * @param scriptReports whether it then reports a failure itself, or leaves that to monitoring
 */
record Setup(ModuleConfig config, int servers, boolean scriptWaits, boolean scriptReports) {
    static Setup draw(Draw draw) {
        Mode mode = draw.oneIn(4) ? (draw.flip() ? Mode.FARM : Mode.LIGHT) : Mode.MIRROR;
        List<String> names = draw.flip() ? List.of("db") : List.of("db", "web");
        String action = draw.oneIn(4) ? "stopstart" : "restart";
        String family = mode == Mode.MIRROR ? "prim" : "both";
        String network =
                switch (mode) {
                    case MIRROR -> "<heart><heartbeat name='default'/></heart>";
                    case FARM -> "<farm><lan name='default'/></farm>";
                    case LIGHT -> "";
                };
        var checkers = new StringBuilder();
        for (String name : names) {
            checkers.append(
                    "<tcp ident='%s' when='%s' action='%s'>".formatted(name, family, action));
            checkers.append("<to addr='127.0.0.1' port='80'/></tcp>");
        }
        String xml =
                """
                <safe>
                  <service mode="%1$s" recovery="escalate">
                    %2$s
                    <errd polltimer="5s">
                    <services names="%3$s,jobs" class="%4$s" action="%5$s"/>
                  </errd>
                    <check>%6$s</check>
                    <user>
                    <var name="SERVICES" value="%3$s,jobs"/>
                    <var name="HELPERS" value="jobs"/>
                  </user>
                  </service>
                </safe>
                """
                        .formatted(
                                mode.word(),
                                network,
                                String.join(",", names),
                                family,
                                action,
                                checkers);
        ModuleConfig config = ModuleReader.read("userconfig.xml", xml, Map.of()).usable();
        return new Setup(config, names.size(), draw.flip(), draw.flip());
    }

    /** The servers, and then the helper. Only the first server has data. */
    List<Service> install(Service.Repair data) {
        var services = new ArrayList<Service>();
        for (MonitoredProcess each : config.processes()) {
            services.add(new Service(each, services.isEmpty() ? data : new Service.Repair()));
        }
        return services;
    }

    @Override
    public String toString() {
        return "%s, %d servers, action %s, script waits %b, reports %b"
                .formatted(
                        config.mode(),
                        servers,
                        config.processes().getFirst().action(),
                        scriptWaits,
                        scriptReports);
    }
}
