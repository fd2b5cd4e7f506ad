package safekit.node.admin.notification;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Comparison;
import safekit.api.Problem.Code;
import safekit.api.catalog.CompareOperations;
import safekit.api.catalog.NotificationOperations;
import safekit.api.notification.NotificationStatus;
import safekit.api.notification.TargetInfo;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Target;
import safekit.core.diagnostics.notification.TargetRules;
import safekit.core.web.ExternalText;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;

/** Changes the targets and the switch on all nodes. */
record TargetHandlers(
        Home home, ClusterTargets targets, SenderService service, SenderHandlers senders) {
    void register(Handlers handlers) {
        handlers.addChange(NotificationOperations.SET_MAIL, call -> set(call, "mail"));
        handlers.addChange(NotificationOperations.SET_WEBHOOK, call -> set(call, "webhook"));
        handlers.addChange(NotificationOperations.SET_PROGRAM, call -> set(call, "program"));
        handlers.addChange(NotificationOperations.REMOVE, this::remove);
        handlers.addChange(NotificationOperations.ENABLE, this::enable);
        handlers.addChange(NotificationOperations.DISABLE, this::disable);
        handlers.add(CompareOperations.MAIL, call -> compare(call, "mail"));
        handlers.add(CompareOperations.WEBHOOK, call -> compare(call, "webhook"));
        handlers.add(CompareOperations.PROGRAM, call -> compare(call, "program"));
    }

    private Comparison compare(Call call, String type) throws IOException, CommandFailed {
        Target old = targets.find(call.get(NotificationOperations.NAME));
        return Comparison.of(
                old == null ? Map.of() : Json.members(old),
                Json.members(requested(call, type, old, this::comparable)),
                Set.of(
                        "mail.encryptedPassword",
                        "webhook.encryptedUrl",
                        "webhook.encryptedSecret",
                        "webhook.encryptedToken"));
    }

    /** Encrypting a secret again gives another text, so the stored one is decrypted instead. */
    private String comparable(String secret, String former) throws IOException {
        if (secret.isEmpty()) {
            return "";
        }
        return !former.isEmpty() && new Tools(home).decrypt(former).equals(secret)
                ? former
                : "changed";
    }

    private Target requested(
            Call call, String type, @Nullable Target old, TargetArguments.Encryption secrets)
            throws IOException, CommandFailed {
        String name = call.get(NotificationOperations.NAME);
        if (old != null && !old.type().equals(type)) {
            throw new CommandFailed(Code.CONFLICT, "%s is a %s target".formatted(name, old.type()))
                    .advise(
                            "choose another name, or remove it with %s",
                            "safekit notification remove " + name);
        }
        if (old == null && targets.all().size() >= TargetRules.MAX_TARGETS) {
            throw new CommandFailed(
                    Code.TOO_LARGE,
                    "a cluster can have at most %d targets".formatted(TargetRules.MAX_TARGETS));
        }
        try {
            return new TargetArguments(call, old, secrets).target(TargetRules.name(name), type);
        } catch (InvalidTarget e) {
            throw CommandFailed.invalid(String.valueOf(e.getMessage()));
        }
    }

    private synchronized void set(Call call, String type) throws IOException, CommandFailed {
        String name = call.get(NotificationOperations.NAME);
        Target old = targets.find(name);
        Target target = requested(call, type, old, (secret, _) -> targets.encrypt(secret));
        for (String module : target.selection().modules()) {
            if (!new Modules(home).isInstalled(Modules.valid(module))) {
                call.warnWithLabel(
                        "the module %s is not installed on this node.".formatted(module));
            }
        }
        targets.put(target);
        if (!targets.isTurnedOff()) {
            targets.enable();
        }
        distribute(call);
        if (targets.find(name) == null) {
            throw new CommandFailed(Code.OUTDATED, "the target was not saved")
                    .because("the shared settings of another node have replaced those of this one")
                    .advise("run the command again");
        }
        call.step(
                "The target %s is %s. To test it: safekit notification test %s"
                        .formatted(name, old == null ? "added" : "changed", name));
        if (!targets.isEnabled()) {
            call.hint("Notifications are disabled. To enable them: safekit notification enable");
        }
    }

    private synchronized void remove(Call call) throws IOException, CommandFailed {
        String name = call.get(NotificationOperations.NAME);
        if (TargetInfos.source(name) != TargetInfo.Source.CLUSTER) {
            String directory = name.equals(Target.OF_FILE) ? "conf/notifications/" : "private/";
            throw new CommandFailed(Code.CONFLICT, "this target is defined by a file")
                    .advise(
                            "on each node that has it, rename or delete %s/%s%s"
                                    .formatted(
                                            home.safe(), directory, ExternalText.printable(name)));
        }
        if (targets.find(name) == null) {
            throw notFound(name);
        }
        targets.remove(name);
        List<NotificationStatus> all = distribute(call);
        call.step("The target %s is removed.".formatted(name));
        if (targets.isEnabled() && all.stream().allMatch(node -> node.targets().isEmpty())) {
            targets.reset();
            Map<String, String> _ = targets.entries().exchangeWithAll();
            Spool.Settings _ = service.apply();
            call.step("No target is left, so notifications are disabled until one is added.");
        }
    }

    static CommandFailed notFound(String name) {
        return new CommandFailed(
                        Code.NOT_FOUND,
                        "there is no notification target " + ExternalText.printable(name))
                .advise("%s lists the targets", "safekit notification status");
    }

    private synchronized void enable(Call call) throws IOException {
        targets.enable();
        for (NotificationStatus node : distribute(call)) {
            if (node.enabled() && node.targets().isEmpty()) {
                call.warnWithLabel(
                        "%s has no target. To add one, see: safekit help notification"
                                .formatted(node.nodes().getFirst().node()));
            }
        }
        if (service.active() != null) {
            service.start();
        }
        call.step("Notifications are enabled.");
    }

    private synchronized void disable(Call call) throws IOException {
        targets.disable();
        List<NotificationStatus> _ = distribute(call);
        call.step("Notifications are disabled.");
    }

    /** Returns when all reachable nodes have applied the change, and warns about the others. */
    private List<NotificationStatus> distribute(Call call) throws IOException {
        Map<String, String> unreached = targets.entries().exchangeWithAll();
        List<NotificationStatus> all = senders.statuses();
        for (NotificationStatus status : all) {
            NotificationStatus.Sender node = status.nodes().getFirst();
            String error = node.error() == null ? unreached.get(node.node()) : node.error();
            if (node.state() == NotificationStatus.State.UNKNOWN
                    || unreached.containsKey(node.node())) {
                call.warnWithLabel(
                        "%s has not applied the change: %s. The node will apply the change as soon as it can; check with: safekit notification status"
                                .formatted(node.node(), error));
            } else if (error != null) {
                call.warnWithLabel("on %s: %s".formatted(node.node(), error));
            }
        }
        return all;
    }
}
