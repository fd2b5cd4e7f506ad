package safekit.web.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.catalog.Catalog;
import safekit.api.web.GatewayOperations;

/**
 * The routes of the REST API. An operation that is not in the table gets its route from its name:
 * {@code quarantine list} becomes {@code GET /modules/{module}/quarantine/list}.
 */
public final class Routes {
    public static final String BASE = "/api/v1.0";

    /** Method and path, the operation, and parameters that are fixed or, if empty, left out. */
    private static final String TABLE =
            """
            GET    /me                                    | web me
            PUT    /me/password                           | web password
            GET    /cluster                               | cluster state
            GET    /cluster/config                        | cluster file read
            PUT    /cluster/config                        | cluster file write
            DELETE /cluster/config                        | cluster deconfig
            POST   /cluster/config/check                  | cluster confcheck
            POST   /cluster/config/validate               | cluster validate
            POST   /cluster/config/impact                 | cluster impact
            POST   /cluster/probe                         | cluster probe
            POST   /cluster/config/apply                  | -G
            POST   /cluster/config/apply-local            | cluster config
            GET    /cluster/config/signatures             | cluster confinfo
            POST   /cluster/key                           | cluster genkey
            DELETE /cluster/key                           | cluster delkey
            GET    /templates                             | module templates
            GET    /templates/download                    | module template
            GET    /vocabulary                            | module vocabulary
            GET    /module-ids                            | module listid
            GET    /ports                                 | module getports
            POST   /init                                  | init | yes=on
            GET    /init/questions                        | init questions | directory= | set=
            POST   /init/questions                        | init questions
            GET    /init/verify                           | init verify
            POST   /init/verify                           | init verify
            GET    /modules                               | module list
            POST   /modules                               | module install
            GET    /modules/{module}                      | state
            DELETE /modules/{module}                      | module uninstall
            GET    /state                                 | state
            GET    /modules/{module}/config               | confinfo
            DELETE /modules/{module}/config               | deconfig
            GET    /modules/{module}/config/files         | module file list
            GET    /modules/{module}/config/files/{name}  | module file read
            PUT    /modules/{module}/config/files/{name}  | module file write
            DELETE /modules/{module}/config/files/{name}  | module file delete
            POST   /modules/{module}/config/check         | confcheck
            POST   /modules/{module}/config/validate      | module validate
            POST   /modules/{module}/config/impact        | module impact
            POST   /modules/{module}/config/apply         | -E
            POST   /modules/{module}/config/apply-local   | config
            POST   /modules/{module}/config/restore       | confrestore
            GET    /modules/{module}/config/history       | confhistory
            GET    /modules/{module}/config/diff          | confdiff
            POST   /modules/{module}/key                  | module genkey
            DELETE /modules/{module}/key                  | module delkey
            PUT    /modules/{module}/witness              | witness add
            DELETE /modules/{module}/witness              | witness remove
            PUT    /modules/{module}/arbiter              | arbiter add
            DELETE /modules/{module}/arbiter              | arbiter remove
            GET    /modules/{module}/services             | service list
            POST   /modules/{module}/services/restart     | service restart
            GET    /modules/{module}/backup               | backup list
            PUT    /modules/{module}/backup               | backup set
            DELETE /modules/{module}/backup               | backup off
            PUT    /fencing/secrets/{name}                | fencing secret
            POST   /modules/{module}/actions/start-all    | module start
            POST   /modules/{module}/actions/stop-all     | module stop
            GET    /modules/{module}/resources            | state | verbose=on
            GET    /modules/{module}/resources/{resource} | get
            PUT    /modules/{module}/resources/{resource} | set
            GET    /modules/{module}/resources/{resource}/history | history resource
            PUT    /modules/{module}/settings/boot        | boot
            PUT    /modules/{module}/settings/checker     | checker
            PUT    /modules/{module}/settings/errd        | errd
            PUT    /modules/{module}/settings/failover    | failover
            GET    /modules/{module}/log                  | history log
            GET    /modules/{module}/log/recent           | log
            GET    /modules/{module}/log/stream           | logview
            GET    /modules/{module}/log/{id}/output      | history script
            POST   /modules/{module}/clean                | clean
            GET    /modules/{module}/snapshot             | snapshot download
            POST   /modules/{module}/whatif               | whatif
            POST   /modules/{module}/rfssync/external-unchecked | rfssync -d
            GET    /actions                               | job list
            GET    /actions/{id}                          | job show
            DELETE /actions/{id}                          | job cancel
            GET    /actions/{id}/wait                     | job wait
            GET    /apikey                                | apikey list
            POST   /apikey/{role}/{name}                  | apikey create
            POST   /apikey/push/{name}                    | apikey push
            DELETE /apikey/{name}                         | apikey delete
            GET    /notifications                         | notification status
            PUT    /notifications/mail/{name}             | notification set mail
            PUT    /notifications/webhook/{name}          | notification set webhook
            PUT    /notifications/program/{name}          | notification set program
            DELETE /notifications/targets/{name}          | notification remove
            POST   /notifications/test                    | notification test
            POST   /notifications/enable                  | notification enable
            POST   /notifications/disable                 | notification disable
            GET    /users                                 | user list
            POST   /users                                 | user add
            POST   /users/logout                          | user logout
            DELETE /users/{name}                          | user remove
            PUT    /users/{name}/password                 | user passwd
            PUT    /users/{name}/role                     | user role
            """;

    private static final List<Route> ALL = build();

    /** A route that has the path of a request. */
    public record Match(Route route, Map<String, String> variables) {}

    private Routes() {}

    public static List<Route> all() {
        return ALL;
    }

    /** The routes that have this path, by method. A literal segment wins over a variable. */
    public static Map<String, Match> find(List<String> segments) {
        var matches = new ArrayList<Match>();
        for (Route route : ALL) {
            Map<String, String> variables = route.match(segments);
            if (variables != null) {
                matches.add(new Match(route, variables));
            }
        }
        matches.sort(Comparator.comparingInt(match -> match.variables().size()));
        var byMethod = new LinkedHashMap<String, Match>();
        matches.forEach(match -> byMethod.putIfAbsent(match.route().method(), match));
        return byMethod;
    }

    /** The cells of each line of the table. */
    static List<List<String>> table() {
        return TABLE.lines().map(line -> List.of(line.split(" *\\| ", -1))).toList();
    }

    private static List<Route> build() {
        var operations =
                new ArrayList<Operation<?>>(
                        List.of(GatewayOperations.ME, GatewayOperations.CHANGE_PASSWORD));
        operations.addAll(Catalog.all().stream().filter(Routes::isAvailable).toList());
        List<List<String>> table = table();
        var routes = new ArrayList<Route>();
        for (Operation<?> operation : operations) {
            List<Route> listed =
                    table.stream()
                            .filter(cells -> cells.get(1).equals(operation.name()))
                            .map(cells -> listed(cells, operation))
                            .toList();
            routes.addAll(listed.isEmpty() ? List.of(derived(operation)) : listed);
        }
        return List.copyOf(routes);
    }

    private static boolean isAvailable(Operation<?> operation) {
        return !operation.is(Trait.PEER)
                && !operation.is(Trait.PLUMBING)
                && !operation.is(Trait.CLIENT_SIDE)
                && operation.parameters().stream()
                        .noneMatch(each -> each.type() == Parameter.Type.PATH && each.isRequired());
    }

    private static Route listed(List<String> cells, Operation<?> operation) {
        String[] request = cells.getFirst().split(" +", 2);
        var fixed = new LinkedHashMap<String, String>();
        for (String cell : cells.subList(2, cells.size())) {
            String[] pair = cell.split("=", 2);
            fixed.put(pair[0], pair[1]);
        }
        return Route.of(request[0], request[1], operation, fixed);
    }

    private static Route derived(Operation<?> operation) {
        boolean action = operation.kind() == Operation.Kind.ACTION;
        String name = operation.name();
        String path = "/" + name.replace(' ', '/');
        if (operation.parameters().stream()
                .anyMatch(each -> each.isRequired() && each.key().equals(Common.MODULE.key()))) {
            path =
                    action && operation.group() == Operation.Group.CONTROL
                            ? "/modules/{module}/actions/" + name.replace(' ', '-')
                            : "/modules/{module}" + path.replaceFirst("^/module/", "/");
        }
        return Route.of(action ? "POST" : "GET", path, operation, Map.of());
    }
}
