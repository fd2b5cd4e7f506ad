package safekit.node.admin.config;

import static safekit.api.catalog.ModuleFileOperations.CONTENT;
import static safekit.api.catalog.ModuleFileOperations.EXPECTED;
import static safekit.api.catalog.ModuleFileOperations.NAME;
import static safekit.api.catalog.ModuleFileOperations.SOURCE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.function.Consumer;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.catalog.DraftOperations;
import safekit.api.catalog.ModuleFileOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.config.FileInfo;
import safekit.node.admin.config.archive.Templates;
import safekit.node.admin.config.archive.TemporaryArchive;
import safekit.node.admin.config.delivery.Delivery;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.local.Installer;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.ModuleHome;

/** Edits and packages the files of modules, and lists templates. */
record FileHandlers(DaemonContext context, Installer installer, DeliveryReceiver deliveries) {
    void register(Handlers handlers) {
        handlers.add(ModuleFileOperations.TEMPLATES, _ -> new Templates(context.home()).list());
        handlers.add(
                DraftOperations.READ_TEMPLATE,
                call -> new Templates(context.home()).read(call.get(DraftOperations.TEMPLATE)));
        handlers.addAction(ModuleFileOperations.PACKAGE, this::pack);
        handlers.addStream(ModuleFileOperations.DOWNLOAD, this::download);
        handlers.add(
                ModuleFileOperations.LIST,
                call -> new EditableFiles(context.installed(call)).list());
        handlers.add(
                ModuleFileOperations.READ,
                call -> new EditableFiles(context.installed(call)).read(call.get(NAME)));
        handlers.add(ModuleFileOperations.WRITE, this::write);
        handlers.addAction(ModuleFileOperations.DELETE, this::delete);
    }

    private FileInfo write(Call call) throws IOException, CommandFailed {
        if (call.has(SOURCE) == call.has(CONTENT)) {
            throw CommandFailed.invalid(
                            "module file write needs exactly one source for the new content")
                    .advise("name a file with --from");
        }
        byte[] content =
                call.has(SOURCE) ? EditableFiles.readLimited(call.path(SOURCE)) : call.get(CONTENT);
        deliveries.beforeLocalChange(call.module());
        return installer.writeFile(
                call.module(), call.get(NAME), content, call.get(EXPECTED), call);
    }

    private void delete(Call call) throws IOException, CommandFailed {
        deliveries.beforeLocalChange(call.module());
        installer.deleteFile(call.module(), call.get(NAME), call.get(EXPECTED), call);
    }

    private void pack(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        Path target = call.path(ModuleFileOperations.TARGET);
        UserPrincipal owner = null;
        if (call.caller().origin() == Caller.Origin.LOCAL) {
            var accounts = target.getFileSystem().getUserPrincipalLookupService();
            owner = accounts.lookupPrincipalByName(call.caller().user());
        }
        try (var archive = new TemporaryArchive(context.home(), module.name())) {
            archive.pack(module.current());
            archive.saveAs(target, owner);
        }
        call.step("The module %s is packed into %s".formatted(module.name(), target));
    }

    private void download(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        try (var archive = new TemporaryArchive(context.home(), module.name())) {
            archive.pack(module.current());
            long size = Files.size(archive.file());
            try (InputStream in = Files.newInputStream(archive.file())) {
                for (byte[] piece = in.readNBytes(Delivery.PIECE);
                        piece.length > 0 && !call.isAbandoned();
                        piece = in.readNBytes(Delivery.PIECE)) {
                    pieces.accept(new ArchivePiece(size, piece));
                }
            }
        }
    }
}
