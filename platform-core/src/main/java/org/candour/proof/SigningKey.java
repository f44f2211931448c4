package org.candour.proof;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** The Ed25519 private key that signs tree heads and exports. It is never printed. */
public final class SigningKey {
  private static final String ED25519 = "Ed25519";
  private static final String PEM_HEADER = "-----BEGIN PRIVATE KEY-----";
  private static final String PEM_FOOTER = "-----END PRIVATE KEY-----";
  private static final byte[] PROBE = {1, 2, 3};

  private final PrivateKey key;
  private final VerificationKey known;

  private SigningKey(PrivateKey key, VerificationKey known) {
    this.key = key;
    this.known = known;
  }

  public static SigningKey generate() {
    return generate(new SecureRandom());
  }

  static SigningKey generate(SecureRandom random) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(ED25519);
      generator.initialize(255, random);
      KeyPair pair = generator.generateKeyPair();
      return new SigningKey(
          pair.getPrivate(), VerificationKey.of(ByteString.of(pair.getPublic().getEncoded())));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Ed25519 is not available in this JVM", e);
    }
  }

  /**
   * Reads a PKCS #8 key in PEM, as written by {@code openssl genpkey -algorithm ed25519}.
   *
   * @throws IllegalArgumentException if it is not such a key; the message never includes the key
   */
  public static SigningKey ofPem(String pem) {
    int from = pem.indexOf(PEM_HEADER);
    int to = pem.indexOf(PEM_FOOTER);
    if (from < 0 || to < from) {
      throw new IllegalArgumentException(
          "It contains no PKCS #8 private key (“" + PEM_HEADER + "”).");
    }
    try {
      byte[] encoded =
          Base64.getMimeDecoder().decode(pem.substring(from + PEM_HEADER.length(), to).strip());
      PrivateKey key =
          KeyFactory.getInstance(ED25519).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      return new SigningKey(key, VerificationKey.of(derivePublicKey(encoded)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException("Its private key is not an Ed25519 key.", e);
    }
  }

  /**
   * Derives the public key. The JDK does this only while generating a pair, so the generator is
   * given this key's seed as its random source.
   */
  private static ByteString derivePublicKey(byte[] pkcs8) throws GeneralSecurityException {
    byte[] seed = new byte[32];
    if (pkcs8.length < 48) {
      throw new GeneralSecurityException("too short");
    }
    System.arraycopy(
        pkcs8, 16, seed, 0, seed.length); // RFC 8410: the seed follows a 16-byte prefix
    KeyPairGenerator generator = KeyPairGenerator.getInstance(ED25519);
    generator.initialize(255, new FixedSeedRandom(seed));
    return ByteString.of(generator.generateKeyPair().getPublic().getEncoded());
  }

  /** A random source that returns a fixed seed. */
  private static final class FixedSeedRandom extends SecureRandom {
    private static final long serialVersionUID = 1L;
    private final transient byte[] seed;

    FixedSeedRandom(byte[] seed) {
      this.seed = seed.clone();
    }

    @Override
    public void nextBytes(byte[] bytes) {
      System.arraycopy(seed, 0, bytes, 0, Math.min(seed.length, bytes.length));
    }
  }

  /** Encodes the key as PKCS #8 in PEM, for a file that only the service may read. */
  public String pem() {
    return PEM_HEADER
        + "\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getEncoded())
        + "\n"
        + PEM_FOOTER
        + "\n";
  }

  public VerificationKey publicKey() {
    return known;
  }

  /** Returns whether the public key matches the private key. */
  public boolean isConsistent() {
    return known.verify(ByteString.of(PROBE), sign(ByteString.of(PROBE)));
  }

  public ByteString sign(ByteString content) {
    try {
      Signature signature = Signature.getInstance(ED25519);
      signature.initSign(key);
      signature.update(content.raw());
      return ByteString.of(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Signing failed", e);
    }
  }

  public SignedTreeHead sign(TreeHead head) {
    return new SignedTreeHead(head, sign(ByteString.utf8(head.text())));
  }
}
