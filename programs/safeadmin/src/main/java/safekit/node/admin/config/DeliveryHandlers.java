package safekit.node.admin.config;

import static safekit.api.catalog.DeliveryOperations.DELIVERY;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.config.DeliveryBegun;
import safekit.api.config.DeliveryCopy;
import safekit.api.config.ExportedModule;
import safekit.node.admin.config.delivery.ConfigVersions;
import safekit.node.admin.config.delivery.Delivery;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.delivery.ModuleDelivery;
import safekit.node.admin.config.delivery.Reservation;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** Handles {@code -E}, and the requests that it sends to each node. */
record DeliveryHandlers(DaemonContext context, DeliveryReceiver receiver) {
    void register(Handlers handlers) {
        handlers.add(ModuleOperations.EXPORT, this::export);
        handlers.add(DeliveryOperations.BEGIN, this::begin);
        handlers.addAction(DeliveryOperations.PART, this::receive);
        handlers.addAction(
                DeliveryOperations.HOLD,
                call -> receiver.hold(call.get(DELIVERY), proposal(call), step(call)));
        handlers.addAction(
                DeliveryOperations.CHECK,
                call ->
                        receiver.check(
                                call.get(DELIVERY),
                                proposal(call),
                                call.has(DeliveryOperations.STRICT),
                                step(call)));
        handlers.addAction(
                DeliveryOperations.APPLY, call -> receiver.apply(call.get(DELIVERY), step(call)));
        handlers.addAction(
                DeliveryOperations.UNDO, call -> receiver.undo(call.get(DELIVERY), step(call)));
        handlers.addAction(
                DeliveryOperations.END, call -> receiver.end(call.get(DELIVERY), call.module()));
        handlers.add(DeliveryOperations.OUTCOME, call -> receiver.outcome(call.module()));
        handlers.addAction(DeliveryOperations.SETTLE, this::settle);
        handlers.addStream(DeliveryOperations.COPY, this::copy);
    }

    private ExportedModule export(Call call) throws IOException, CommandFailed {
        String module = call.get(ModuleOperations.EXPORTED);
        if (!call.has(Common.NODES)) {
            throw CommandFailed.invalid("-E needs a list of nodes")
                    .advise(
                            "name them with -H, as in %s",
                            "safekit -H \"*\" -E " + Modules.valid(module));
        }
        if (call.has(ModuleOperations.FORCE)) {
            call.warnIgnored("with --force", ModuleOperations.STRICT);
        }
        var coordinator = new ModuleDelivery(context);
        String named = call.get(Common.NODES);
        List<String> nodes =
                named.strip().equals("*")
                        ? coordinator.allNodes(module, call)
                        : NodeNames.parse(named, context.cluster().required().config());
        return coordinator.deliver(nodes, module, call);
    }

    private DeliveryBegun begin(Call call) throws IOException, CommandFailed {
        var reservation =
                new Reservation(
                        call.get(DELIVERY),
                        call.author(),
                        call.text(DeliveryOperations.SENDER),
                        call.has(DeliveryOperations.MISSED));
        return receiver.begin(reservation, step(call));
    }

    private void receive(Call call) throws IOException, CommandFailed {
        receiver.receive(
                call.get(DELIVERY),
                call.module(),
                call.get(DeliveryOperations.DATA),
                call.has(DeliveryOperations.FIRST));
    }

    private void settle(Call call) throws IOException, CommandFailed {
        boolean keep = call.get(DeliveryOperations.KEEP).equals("on");
        receiver.settle(call.find(DeliveryOperations.STAGE), keep, step(call));
    }

    private void copy(Call call, Consumer<DeliveryCopy> items) throws IOException, CommandFailed {
        ConfigVersions.Stored stored = receiver.versions().stored(Modules.valid(call.module()));
        if (stored == null) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "this node has no configuration of %s for others".formatted(call.module()));
        }
        Delivery.Content content = stored.content();
        var header =
                new DeliveryCopy.Header(
                        stored.number(),
                        stored.nodes(),
                        content.id(),
                        content.key(),
                        stored.variables().print());
        items.accept(new DeliveryCopy(header, null));
        try (InputStream archive = Files.newInputStream(content.archive())) {
            for (byte[] piece = archive.readNBytes(Delivery.PIECE);
                    piece.length > 0;
                    piece = archive.readNBytes(Delivery.PIECE)) {
                items.accept(new DeliveryCopy(null, Base64.getEncoder().encodeToString(piece)));
            }
        }
    }

    private static DeliveryReceiver.Step step(Call call) {
        return new DeliveryReceiver.Step(call.module(), call.author(), call.environment(), call);
    }

    private static DeliveryReceiver.Proposal proposal(Call call) {
        return new DeliveryReceiver.Proposal(
                call.get(DeliveryOperations.VERSION),
                call.text(DeliveryOperations.SENDER),
                List.of(call.text(Common.NODES).split(",", -1)),
                call.get(DeliveryOperations.MODULE_ID),
                call.find(DeliveryOperations.KEY));
    }
}
