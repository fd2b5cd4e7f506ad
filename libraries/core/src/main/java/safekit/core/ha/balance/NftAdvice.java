package safekit.core.ha.balance;

/** Decides what to advise when the test of a farm's rules has failed. */
public final class NftAdvice {
    private NftAdvice() {}

    /**
     * @param error the failure, with the output of nft if it has run
     * @param version the output of {@code nft --version}; empty if that fails too
     */
    public static String of(String error, String version) {
        if (version.isEmpty()) {
            return "install or repair the package nftables, until nft --version works";
        }
        if (version.startsWith("nftables v0.")) {
            return "install nftables 1.0 or later; this node has " + version;
        }
        if (error.contains("Operation not permitted")) {
            return "give safeadmin, or the container that it runs in, the capability CAP_NET_ADMIN";
        }
        if (error.contains("not supported") || error.contains("No such file or directory")) {
            return "check that the kernel can load its nftables modules: modprobe -a nf_tables"
                    + " nft_fwd_netdev nft_dup_netdev nft_hash nft_limit."
                    + " After a kernel upgrade, reboot first";
        }
        return "fix the reported error";
    }
}
