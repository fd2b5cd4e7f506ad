package safekit.replication.replica;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.FileId;
import safekit.core.replication.Operation.ExtendedAttribute;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.ForwardingFile;
import safekit.replication.tree.ForwardingTree;
import safekit.replication.tree.TreeAccess;

/** Leaves out the extended attributes that are too large for a destination, and reports them. */
final class SmallAttributes extends ForwardingTree {
    private final Destination destination;

    private final FailureMessages messages;

    SmallAttributes(TreeAccess below, Destination destination, FailureMessages messages) {
        super(below);
        this.messages = messages;
        this.destination = destination;
    }

    private boolean fits(FileId file, Bytes name, Bytes value) throws IOException {
        if (name.length() + value.length() <= destination.maxAttributeBytes()) {
            return true;
        }
        destination.skipped(
                messages.path(file), new String(name.toArray(), StandardCharsets.UTF_8));
        return false;
    }

    private List<ExtendedAttribute> fitting(FileId file, List<ExtendedAttribute> all)
            throws IOException {
        var fitting = new ArrayList<ExtendedAttribute>();
        for (ExtendedAttribute each : all) {
            if (fits(file, each.name(), each.value())) {
                fitting.add(each);
            }
        }
        return fitting;
    }

    /** The primary has checked the flags, and the attribute may have been left out here. */
    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        if (fits(file, name, value)) {
            below.setExtended(file, name, value, 0);
        } else {
            removeExtended(file, name);
        }
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        if (below.extended(file).stream().anyMatch(each -> each.name().equals(name))) {
            below.removeExtended(file, name);
        }
    }

    @Override
    public void replaceExtended(FileId file, List<ExtendedAttribute> all) throws IOException {
        below.replaceExtended(file, fitting(file, all));
    }

    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        OpenFile open = below.open(file, writing);
        return new ForwardingFile() {
            @Override
            public OpenFile below() {
                return open;
            }

            @Override
            public void replaceExtended(List<ExtendedAttribute> all) throws IOException {
                open.replaceExtended(fitting(file, all));
            }
        };
    }
}
