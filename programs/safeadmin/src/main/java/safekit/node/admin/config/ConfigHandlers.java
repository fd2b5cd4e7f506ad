package safekit.node.admin.config;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.catalog.ModuleOperations;
import safekit.api.config.ConfigCheck;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.local.ConfigRequest;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.config.local.Configurator;
import safekit.node.admin.config.local.Installer;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.Home;

/** Applies, checks, compares and restores the configurations of this node's modules. */
record ConfigHandlers(
        Home home, Configurator configurator, Installer installer, DeliveryReceiver deliveries) {
    void register(Handlers handlers) {
        var modules = new Modules(home);
        var configuration = new Configuration(modules);
        var history = new History(home);
        handlers.addAction(ModuleOperations.CONFIG, this::configure);
        handlers.addAction(ModuleOperations.DECONFIG, this::deconfigure);
        handlers.addAction(ModuleOperations.CONFRESTORE, this::restore);
        handlers.add(ModuleOperations.CONFCHECK, this::check);
        handlers.add(ModuleOperations.CONFINFO, call -> configuration.confinfo(call.module()));
        handlers.add(
                ModuleOperations.CONFHISTORY,
                call -> history.list(modules.required(call.module())));
        handlers.add(
                ModuleOperations.CONFDIFF,
                call ->
                        history.difference(
                                modules.required(call.module()), call.find(ModuleOperations.DATE)));
    }

    private void configure(Call call) throws IOException, CommandFailed {
        String module = call.module();
        String peer = call.find(ModuleOperations.PEER);
        ModuleConfig next =
                peer == null
                        ? null
                        : Configuration.readable(
                                new Modules(home).required(module), call.environment());
        if (next != null && next.mode() != Mode.MIRROR) {
            call.warnIgnored("unless the module is a mirror", ModuleOperations.PEER);
            peer = null;
        }
        if (call.has(ModuleOperations.FORCE)) {
            call.warnIgnored("with --force", ModuleOperations.STRICT);
        }
        deliveries.beforeLocalChange(module);
        boolean isStrict = !call.has(ModuleOperations.FORCE);
        var request =
                ConfigRequest.local(module, call.author(), call.environment(), peer, isStrict);
        configurator.configure(request, call);
        deliveries.afterLocalChange(module);
    }

    private void deconfigure(Call call) throws IOException, CommandFailed {
        deliveries.beforeLocalChange(call.module());
        configurator.deconfigure(call.module(), call);
        deliveries.afterLocalChange(call.module());
    }

    private void restore(Call call) throws IOException, CommandFailed {
        deliveries.beforeLocalChange(call.module());
        installer.restore(call.module(), call.get(ModuleOperations.DATE), call.author(), call);
    }

    private ConfigCheck check(Call call) throws IOException, CommandFailed {
        String module = call.module();
        ModuleConfig next = configurator.check(module, call.environment(), call);
        configurator.tryChange(module, next, false, call);
        try {
            configurator.requireApplicable(module, next, call);
            return new ConfigCheck(module, null);
        } catch (CommandFailed refused) {
            return new ConfigCheck(module, refused.problem());
        }
    }
}
