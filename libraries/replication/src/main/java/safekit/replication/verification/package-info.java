/**
 * {@code rfsverify}: the primary compares all files with the secondary's during normal operation,
 * and changes nothing. {@code Verifications} handles the requests, a {@code Verifier} walks the
 * directories, and {@code VerificationReader} reads the files.
 */
package safekit.replication.verification;
