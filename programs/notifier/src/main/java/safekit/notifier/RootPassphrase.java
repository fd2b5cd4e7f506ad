package safekit.notifier;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.cms.CMSAlgorithm;
import org.bouncycastle.cms.CMSEnvelopedData;
import org.bouncycastle.cms.CMSEnvelopedDataGenerator;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.PasswordRecipient;
import org.bouncycastle.cms.PasswordRecipientId;
import org.bouncycastle.cms.RecipientInformation;
import org.bouncycastle.cms.bc.BcCMSContentEncryptorBuilder;
import org.bouncycastle.cms.bc.BcPasswordEnvelopedRecipient;
import org.bouncycastle.cms.bc.BcPasswordRecipientInfoGenerator;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.web.Pem;

/**
 * Encrypts and decrypts with the root passphrase: CMS with a password recipient (RFC 3211).
 *
 * @param handedOver the default passphrases of all nodes, one on each line, in a file that root has
 *     opened for this process; null if the process can open their files itself
 */
record RootPassphrase(Path safe, Path var, @Nullable FileChannel handedOver) {
    private static final String DEFAULT_PROGRAM = "print_default_root_passphrase";
    private static final String LABEL = "CMS";
    private static final int SALT_BYTES = 16;

    /** The default passphrase is random, so the count only matters for one that a person chose. */
    private static final int ITERATIONS = 20_000;

    /** The file SAFECONF/crypto.json. */
    public record Settings(@Nullable String rootPassphraseExecutable) {}

    RootPassphrase(Path safe, Path var) {
        this(safe, var, null);
    }

    String encrypt(byte[] plain) throws IOException {
        var salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        var generator = new CMSEnvelopedDataGenerator();
        generator.addRecipientInfoGenerator(
                new BcPasswordRecipientInfoGenerator(CMSAlgorithm.AES256_CBC, own().toCharArray())
                        .setPasswordConversionScheme(PasswordRecipient.PKCS5_SCHEME2_UTF8)
                        .setPRF(PasswordRecipient.PRF.HMacSHA256)
                        .setSaltAndIterationCount(salt, ITERATIONS));
        try {
            var cipher = new BcCMSContentEncryptorBuilder(CMSAlgorithm.AES256_CBC).build();
            var envelope = generator.generate(new CMSProcessableByteArray(plain), cipher);
            return Pem.format(LABEL, envelope.toASN1Structure().getEncoded("DER"));
        } catch (CMSException e) {
            throw new IOException("the encryption has failed: " + e.getMessage(), e);
        }
    }

    /** An empty text stands for no secret. */
    String decryptText(String encrypted) throws IOException {
        try {
            return encrypted.isEmpty() ? "" : new String(decrypt(encrypted.getBytes(UTF_8)), UTF_8);
        } catch (IOException e) {
            throw new IOException(
                    "a secret of the target cannot be decrypted: " + e.getMessage(), e);
        }
    }

    /** Also tries the passphrases of the other nodes, one of which may have encrypted it. */
    byte[] decrypt(byte[] pem) throws IOException {
        RecipientInformation recipient = recipient(pem);
        CMSException refusal = null;
        for (String each : candidates()) {
            try {
                return recipient.getContent(
                        new BcPasswordEnvelopedRecipient(each.toCharArray())
                                .setPasswordConversionScheme(PasswordRecipient.PKCS5_SCHEME2_UTF8));
            } catch (CMSException e) {
                refusal = e;
            }
        }
        throw new IOException(
                "it was encrypted with another root passphrase, or is damaged", refusal);
    }

    private List<String> candidates() throws IOException {
        var passphrases = new ArrayList<String>();
        if (handedOver == null
                || !program().equals(safe.resolve("private/bin").resolve(DEFAULT_PROGRAM))) {
            passphrases.add(own());
        }
        Path peers = var.resolve(Spool.PEER_PASSPHRASES);
        if (handedOver != null) {
            var text = ByteBuffer.allocate(Math.toIntExact(handedOver.size()));
            int length = Math.max(0, handedOver.read(text, 0));
            passphrases.addAll(new String(text.array(), 0, length, UTF_8).lines().toList());
        } else if (Files.exists(peers)) {
            passphrases.addAll(Files.readAllLines(peers));
        }
        passphrases.removeIf(String::isEmpty);
        return passphrases;
    }

    private static RecipientInformation recipient(byte[] pem) throws IOException {
        try {
            for (Pem block : Pem.parse(pem)) {
                RecipientInformation found =
                        block.label().equals(LABEL)
                                ? new CMSEnvelopedData(block.der())
                                        .getRecipientInfos()
                                        .get(new PasswordRecipientId())
                                : null;
                if (found != null) {
                    return found;
                }
            }
        } catch (Pem.Malformed | CMSException e) {
            throw new IOException("the input is damaged: " + e.getMessage(), e);
        }
        throw new IOException("the input was not encrypted by safeenc -e");
    }

    private Path program() throws IOException {
        Path file = safe.resolve("private/conf/crypto.json");
        String configured =
                Files.exists(file)
                        ? Json.read(Settings.class, file).rootPassphraseExecutable()
                        : "";
        if (configured == null) {
            throw new IOException(file + " lacks rootPassphraseExecutable");
        }
        return safe.resolve("private/bin")
                .resolve(configured.isEmpty() ? DEFAULT_PROGRAM : configured);
    }

    private String own() throws IOException {
        Path program = program();
        byte[] output =
                new Programs(safe, var, Channel.TIMEOUT)
                        .run(List.of(program.toString()), new byte[0]);
        String passphrase = new String(output, UTF_8).lines().findFirst().orElse("");
        if (passphrase.isEmpty()) {
            throw new IOException(program + " has printed no passphrase");
        }
        return passphrase;
    }
}
