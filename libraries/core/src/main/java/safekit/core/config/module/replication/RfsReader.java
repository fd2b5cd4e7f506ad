package safekit.core.config.module.replication;

import safekit.core.config.DurationUnit;
import safekit.core.config.module.network.NetworkReader;
import safekit.core.config.xml.ElementReader;

/** Reads {@code <rfs>} and reports attributes that do not fit together. */
public final class RfsReader {
    private RfsReader() {}

    public static Rfs rfs(ElementReader reader) {
        reader.duration("iotimeout", DurationUnit.SECOND, false);
        reader.ignore(
                "it exists on Windows only",
                "iotimeout",
                "roflags",
                "allocthreshold",
                "nfsbox_options");
        reader.withoutEffect(
                "mountoversuffix",
                "the replicated directory is mounted over in place, nothing is renamed");
        var settings =
                reader.as(Rfs.class)
                        .child("flow", NetworkReader::flow)
                        .child("replicated", DirectoryReader::directory)
                        .child(
                                "local",
                                each ->
                                        DirectoryReader.absolute(
                                                each, "path", each.required("path")))
                        .child("unencrypted", each -> each.required("node"))
                        .parse("namespacepolicy", text -> namespacePolicy(reader, text))
                        .parse("syncat", text -> syncAt(reader, text));
        Rfs rfs = settings.read();
        checkSizes(reader, rfs.sizes());
        if (rfs.directories().isEmpty()) {
            reader.error(
                    "<rfs> has no <replicated>",
                    "there is nothing to replicate",
                    "add <replicated dir=\"/...\"/>");
        } else if (rfs.directories().stream()
                .allMatch(each -> each.hasImage() || each.isFileStore())) {
            // The kernel caches writes to an image anyway, so waiting for each would gain nothing.
            return settings.set("commit", Rfs.Commit.SYNC).read();
        }
        return rfs;
    }

    private static void checkSizes(ElementReader reader, Rfs.PacketSizes sizes) {
        int resync = sizes.configuredResync();
        if (sizes.configuredPacket() != 0 && resync > sizes.configuredPacket()) {
            String expected = "at most packetsize, which is " + sizes.configuredPacket();
            reader.invalid("reipacketsize", String.valueOf(resync), expected, "");
        } else if (sizes.configuredZone() % sizes.resyncBytes() != 0) {
            String expected = "a multiple of reipacketsize, which is " + sizes.resyncBytes();
            reader.invalid(
                    "ruzone_blocksize", String.valueOf(sizes.configuredZone()), expected, "");
        }
    }

    private static int namespacePolicy(ElementReader reader, String text) {
        switch (text) {
            case "0" -> {
                return 0;
            }
            case "4" -> {
                return 4;
            }
            case "1", "3" ->
                    reader.warningAt(
                            "namespacepolicy",
                            "namespacepolicy=\"%s\" is treated as 4".formatted(text),
                            "1 and 3 differ on Windows only",
                            "write namespacepolicy=\"4\"");
            default -> reader.invalid("namespacepolicy", text, "0, 1, 3 or 4", "");
        }
        return 4;
    }

    private static String syncAt(ElementReader reader, String text) {
        String problem = text.isEmpty() ? null : Crontab.problem(text);
        if (problem != null) {
            String expected = "five fields of a crontab, as '01 0 * * *'";
            reader.invalid("syncat", text, expected, problem);
        }
        return text;
    }
}
