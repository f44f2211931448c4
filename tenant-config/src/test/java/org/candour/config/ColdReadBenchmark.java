package org.candour.config;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A main class that reads and validates one framework in a cold JVM and prints the time taken in
 * microseconds. With the second argument {@code changed}, it changes one line first.
 */
final class ColdReadBenchmark {
  private static final Pattern LINE = Pattern.compile("(?m)^( +within: )(\\d+)");

  private ColdReadBenchmark() {}

  public static void main(String[] arguments) {
    byte[] text = BundledFrameworks.text(new PartnershipId(arguments[0]));
    System.out.println(micros(arguments.length > 1 ? changed(text) : text));
  }

  /**
   * Times reading and validating the text, and fails if it is invalid. A unique comment keeps the
   * cache from answering.
   */
  static long micros(byte[] text) {
    byte[] unseen =
        (new String(text, StandardCharsets.UTF_8) + "# " + UUID.randomUUID() + "\n")
            .getBytes(StandardCharsets.UTF_8);
    long begin = System.nanoTime();
    FrameworkReadResult reading = new FrameworkReader().read(unseen);
    long taken = System.nanoTime() - begin;
    if (reading.framework().isEmpty()) {
      throw new IllegalStateException(reading.frameworkErrors().toString());
    }
    return taken / 1_000;
  }

  /** Returns the text with its first time limit increased by one. */
  static byte[] changed(byte[] text) {
    Matcher line = LINE.matcher(new String(text, StandardCharsets.UTF_8));
    return line.replaceFirst(m -> m.group(1) + (Integer.parseInt(m.group(2)) + 1))
        .getBytes(StandardCharsets.UTF_8);
  }
}
