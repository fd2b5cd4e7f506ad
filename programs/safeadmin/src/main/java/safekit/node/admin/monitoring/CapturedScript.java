package safekit.node.admin.monitoring;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import safekit.core.config.module.ModuleConfig;
import safekit.node.admin.platform.module.CommandScript;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/** Runs a module's script whose output is part of a query's result. */
record CapturedScript(Reporter target, ByteArrayOutputStream output) implements ForwardingReporter {
    /** Returns what the script wrote; nothing if it is missing or the module is not configured. */
    static byte[] run(Modules modules, ModuleHome module, String script, Reporter caller)
            throws IOException {
        var captured = new CapturedScript(caller, new ByteArrayOutputStream());
        if (modules.isConfigured(module.name())) {
            ModuleConfig config = modules.active(module.name());
            CommandScript.run(module, module.userBin(), script, config, List.of(), captured);
        }
        return captured.output.toByteArray();
    }

    @Override
    public void scriptOutput(byte[] bytes) {
        output.writeBytes(bytes);
    }
}
