package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.home.ModuleHome;
import safekit.node.order.ReplicaWords;

/** The feed of a module that runs on this node. */
public record Feed(Nodes nodes, ModuleHome module) {
    /** Starts to send, or goes on if nothing has changed. */
    FeedStatus sendTo(String node, int port, ReplicaPlan plan) throws IOException, CommandFailed {
        packConfiguration();
        return ask(
                new ReplicaWords.Feed(
                                plan.module(),
                                nodes.address(node),
                                port,
                                plan.compression(),
                                plan.megabits(),
                                nodes.keyId(plan),
                                plan.node())
                        .words());
    }

    void packConfiguration() throws IOException {
        packConfiguration(module, module.replicaArchive());
    }

    /** The archive gets the time of the configuration that it was made from. */
    public static void packConfiguration(ModuleHome module, Path archive) throws IOException {
        synchronized (Feed.class) {
            FileTime configured = Files.getLastModifiedTime(module.safeconf());
            if (Files.notExists(archive)
                    || !Files.getLastModifiedTime(archive).equals(configured)) {
                History.packActive(module, archive);
                Files.setLastModifiedTime(archive, configured);
            }
        }
        if (Files.size(archive) > ReplicaSignal.MAX_CONFIGURATION_BYTES) {
            throw new IOException(
                    "the packed files of %s exceed %d MiB. Move large files out of that directory"
                            .formatted(
                                    module.current(), ReplicaSignal.MAX_CONFIGURATION_BYTES >> 20));
        }
    }

    FeedStatus status() throws IOException {
        return ask(ReplicaWords.STATUS);
    }

    void end() throws IOException {
        ask(ReplicaWords.OFF);
    }

    /** Stops the module, and fails unless the other site has all its data then. */
    void stopFlushed() throws IOException, CommandFailed {
        Files.deleteIfExists(module.flushed());
        ask(ReplicaWords.FLUSH_AT_STOP, "" + ProcessHandle.current().pid());
        try {
            nodes.stop(nodes.own(), module.name());
        } finally {
            ask(ReplicaWords.FLUSH_AT_STOP, "0");
        }
        if (Files.notExists(module.flushed())) {
            throw new CommandFailed(
                    Code.FAILED, "the last changes have not reached the other site");
        }
    }

    /** Takes the time of the flushed recovery point. */
    interface FlushedWork {
        void run(String point) throws IOException, CommandFailed;
    }

    /** Fails if the module has run since {@link #stopFlushed}. It cannot start during the work. */
    void whileFlushed(FlushedWork work) throws IOException, CommandFailed {
        nodes.context()
                .supervisor()
                .whileStopped(
                        module.name(),
                        () -> {
                            String point = new Marker(module.flushed()).read();
                            if (point == null) {
                                throw new CommandFailed(
                                        Code.CONFLICT,
                                        module.name() + " was started again meanwhile");
                            }
                            work.run(point);
                        });
    }

    private FeedStatus ask(String... words) throws IOException {
        if (!nodes.context().runs(module.name())) {
            return FeedStatus.IDLE;
        }
        try {
            ModuleReply reply = nodes.context().calls().call(module.name(), words);
            if (reply.code() != 0) {
                throw new IOException("the module process answers: " + reply.errors().strip());
            }
            return FeedStatus.parse(reply.output());
        } catch (CommandFailed failed) {
            throw new IOException(failed.sentence(), failed);
        }
    }
}
