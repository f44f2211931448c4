package org.candour.proof;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A tree head with its 64-byte Ed25519 signature. */
public record SignedTreeHead(TreeHead head, ByteString signature) {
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
  public static List<SignedTreeHead> parse(String file) {
    List<SignedTreeHead> heads = new ArrayList<>();
    int at = 0;
    while (at < file.length()) {
      int sign = file.indexOf("\n" + SIGNATURE, at);
      int end = sign < 0 ? -1 : file.indexOf("\n\n", sign + 1);
      if (end < 0) {
        throw new IllegalArgumentException(
            "after head " + heads.size() + " there is an incomplete or malformed signed head");
      }
      TreeHead head = TreeHead.parse(file.substring(at, sign + 1));
      String signature = file.substring(sign + 1 + SIGNATURE.length(), end);
      heads.add(new SignedTreeHead(head, ByteString.of(Base64.getDecoder().decode(signature))));
      at = end + 2;
    }
    return heads;
  }
}
