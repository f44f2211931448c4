package org.candour.proof;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A tree head with its 64-byte Ed25519 signature. */
public record SignedHead(Head head, Octets signature) {
  private static final String SIGNATURE = "signature ";

  /** Formats it for a file: the head's text, a signature line and a blank line. */
  public String block() {
    return head.text() + SIGNATURE + Base64.getEncoder().encodeToString(signature.raw()) + "\n\n";
  }

  /**
   * Parses a file of consecutive heads.
   *
   * @throws IllegalArgumentException if one is incomplete
   */
  public static List<SignedHead> parse(String file) {
    List<SignedHead> heads = new ArrayList<>();
    int at = 0;
    while (at < file.length()) {
      int sign = file.indexOf("\n" + SIGNATURE, at);
      int end = sign < 0 ? -1 : file.indexOf("\n\n", sign + 1);
      if (end < 0) {
        throw new IllegalArgumentException(
            "after head " + heads.size() + " something follows that is no whole signed head");
      }
      Head head = Head.parse(file.substring(at, sign + 1));
      String signature = file.substring(sign + 1 + SIGNATURE.length(), end);
      heads.add(new SignedHead(head, Octets.of(Base64.getDecoder().decode(signature))));
      at = end + 2;
    }
    return heads;
  }
}
