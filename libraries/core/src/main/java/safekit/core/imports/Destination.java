package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.replication.Image;

/**
 * The node that imports, and its directory for the image.
 *
 * @param untrusted how other accounts than root can change the directory
 */
public record Destination(
        String node,
        String architecture,
        boolean hasRsync,
        List<String> untrusted,
        boolean isEmpty,
        long freeBytes) {
    List<String> objections(ImportSettings settings, Amount amount) {
        var objections = new ArrayList<String>();
        if (!hasRsync) {
            objections.add(
                    "rsync is not installed on %s. Install the package rsync".formatted(node));
        }
        objections.addAll(untrusted);
        if (!isEmpty) {
            objections.add(
                    settings.directory()
                            + " is not empty, and may hold the data of an earlier module. Choose another one with --directory");
        }
        if (Image.bytes(settings.size()) < amount.smallestImage()) {
            objections.add(
                    "%s in %d files do not fit into an image of %s. Give at least --image %s"
                            .formatted(
                                    Amount.describe(amount.bytes()),
                                    amount.files(),
                                    settings.size(),
                                    Amount.wholeGibibytes(amount.smallestImage())));
        }
        long needed = amount.bytes() / 10 * 11;
        if (freeBytes < needed) {
            objections.add(
                    "the copy needs %s, but the volume of %s has %s free. Make room, or choose another volume with --directory"
                            .formatted(
                                    Amount.describe(needed),
                                    settings.directory(),
                                    Amount.describe(freeBytes)));
        }
        return objections;
    }
}
