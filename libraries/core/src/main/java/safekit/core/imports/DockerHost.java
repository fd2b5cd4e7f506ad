package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import safekit.core.imports.Rehearsal.Difference;
import safekit.core.imports.Rehearsal.Item;

/**
 * What a node does for its containers besides running their engine. docker.safe moves none of it.
 *
 * @param dependentUnits the services that could stop or remove containers when they stop
 * @param jobs the files of cron and systemd that work with the containers
 */
public record DockerHost(List<Item> inventory, List<String> dependentUnits, List<String> jobs) {
    private static final String ADVICE = "Protect the whole server with server.safe instead";

    public static boolean belongsToEngine(Item item) {
        return item.kind().equals("container")
                || (item.isPort() && item.unit().matches("docker(\\.service|-.*\\.scope)"));
    }

    /** The services that clients reach, and that may pass their requests on to a container. */
    private List<String> proxies() {
        return inventory.stream()
                .filter(each ->
                        each.kind().equals("tcp") && !each.isLocal() && !belongsToEngine(each))
                .map(Item::unit)
                .filter(unit ->
                        unit.endsWith(".service")
                                && !unit.matches("(sshd?|safe.*|rpc.*|systemd-.*)\\.service"))
                .distinct()
                .toList();
    }

    /** Those that would open a port or end a service after a failover. */
    private List<Difference> hazards() {
        var hazards = new ArrayList<Difference>();
        inventory.stream()
                .filter(each ->
                        each.kind().equals("firewall") && each.name().contains("DOCKER-USER"))
                .findFirst()
                .map(rule ->
                        "the node's firewall protects containers with rules such as: "
                                + rule.name())
                .ifPresent(text -> hazards.add(new Difference("firewall", text)));
        inventory.stream()
                .filter(each -> each.isLocal() && each.unit().equals("docker.service"))
                .filter(_ -> !proxies().isEmpty())
                .findFirst()
                .map(port ->
                        "clients reach the port %s only through a service of the node, such as %s"
                                .formatted(port.name(), String.join(" or ", proxies())))
                .ifPresent(text -> hazards.add(new Difference("proxy", text)));
        return hazards;
    }

    /** The items for the plan; empty if the node only runs the engine. */
    List<String> describe() {
        var items = new ArrayList<String>();
        hazards().forEach(each -> items.add(each.text()));
        dependentUnits.forEach(unit ->
                items.add(
                        "the unit %s. The module starts and stops its containers instead, so its stop commands no longer run"
                                .formatted(unit)));
        jobs.forEach(file -> items.add("the job in " + file));
        return items;
    }

    List<String> objections(List<String> accepted) {
        var objections = new ArrayList<String>();
        for (Difference each : hazards()) {
            if (!Rehearsal.isAccepted(each.key(), accepted)) {
                objections.add(
                        "%s. That does not move. %s, or set up the same on the other node and add %s to --set ACCEPT=KEY,KEY"
                                .formatted(each.text(), ADVICE, each.key()));
            }
        }
        return objections;
    }
}
