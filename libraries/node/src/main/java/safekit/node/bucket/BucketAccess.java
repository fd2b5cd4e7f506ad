package safekit.node.bucket;

import java.net.URI;

/**
 * How to reach an S3-compatible store. No value contains white space.
 *
 * @param endpoint a URL without a path; empty for Amazon S3
 * @param proxy the URL of an HTTP proxy; empty for a direct connection
 */
public record BucketAccess(
        String endpoint, String region, String proxy, String accessKey, String secretKey) {
    public static final BucketAccess DEFAULTS = new BucketAccess("", "us-east-1", "", "", "");

    public BucketAccess withoutCredentials() {
        return new BucketAccess(endpoint, region, proxy, "", "");
    }

    public URI server() {
        return URI.create(
                endpoint.isEmpty() ? "https://s3." + region + ".amazonaws.com" : endpoint);
    }

    /** Hides the credentials. */
    @Override
    public String toString() {
        return server().toString();
    }
}
