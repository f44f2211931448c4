package org.candour.application.common.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Derives encryption keys from one master secret, which is stored outside the database. */
public record PartnershipKeys(ByteString secret) {

  /**
   * Derives a partnership's AES key for one purpose, using HMAC-SHA256.
   *
   * @param purpose a label that must never change
   */
  public SecretKey of(PartnershipId partnership, String purpose) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.array(), "HmacSHA256"));
      String label = "candour " + purpose + " 1 " + partnership;
      return new SecretKeySpec(mac.doFinal(label.getBytes(StandardCharsets.UTF_8)), "AES");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", e);
    }
  }

  /** Omits the secret, to keep it out of logs. */
  @Override
  public String toString() {
    return "keys";
  }
}
