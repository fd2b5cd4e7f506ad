import org.jspecify.annotations.NullMarked;

/** safenotif, which delivers the notifications, and safeenc, which encrypts their secrets. */
@NullMarked
module safekit.notifier {
    requires static org.jspecify;
    requires jakarta.mail;
    requires java.net.http;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires safekit.core;
    requires tools.jackson.jr.ob;
}
