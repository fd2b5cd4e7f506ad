package safekit.replication.tree;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.replication.Attributes;
import safekit.core.replication.Moment;
import safekit.core.replication.Operation.ExtendedAttribute;

/** Passes all calls to another open file. Implementations override some of them. */
public interface ForwardingFile extends TreeAccess.OpenFile {
    TreeAccess.OpenFile below();

    @Override
    default TreeAccess.Node stat() throws IOException {
        return below().stat();
    }

    @Override
    default int read(long offset, ByteBuffer into) throws IOException {
        return below().read(offset, into);
    }

    @Override
    default void write(long offset, ByteBuffer from) throws IOException {
        below().write(offset, from);
    }

    @Override
    default void forgetWriteError() {
        below().forgetWriteError();
    }

    @Override
    default void truncate(long size) throws IOException {
        below().truncate(size);
    }

    @Override
    default List<ExtendedAttribute> extended() throws IOException {
        return below().extended();
    }

    @Override
    default void replaceExtended(List<ExtendedAttribute> all) throws IOException {
        below().replaceExtended(all);
    }

    @Override
    default void setAttributes(int mask, Attributes attributes, Moment accessed)
            throws IOException {
        below().setAttributes(mask, attributes, accessed);
    }

    @Override
    default long data(long from) throws IOException {
        return below().data(from);
    }

    @Override
    default long hole(long from) throws IOException {
        return below().hole(from);
    }

    @Override
    default void punch(long offset, long length) throws IOException {
        below().punch(offset, length);
    }

    @Override
    default void close() {
        below().close();
    }
}
