package org.candour.application.assurance.scrutiny;

import java.security.SecureRandom;
import java.util.HexFormat;
import org.candour.application.common.command.SamplingCommand;

/** Makes the codes that no one should choose: a sample's seed, and a joint audit's id. */
final class RandomCodes {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int BYTES = 12;

  private RandomCodes() {}

  /** Returns the seed that a command gives, or a new one if it leaves that to the service. */
  static String seed(String given) {
    return given.equals(SamplingCommand.RANDOM_SEED) ? next() : given;
  }

  static String next() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Whether a text has the form of a code. It is stored for good, so it must hold no words. */
  static boolean isCode(String text) {
    return text.matches("[0-9a-f]{" + 2 * BYTES + "}");
  }
}
