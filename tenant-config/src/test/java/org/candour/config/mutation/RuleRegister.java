package org.candour.config.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The register of every rule in the partnerships' source documents, read from {@code
 * register/rules.csv}. Rule coverage is measured against it.
 *
 * <p>The topics are A bodies, B chairs, C quorum and voting, D meetings, E review types and
 * criteria, F referral, G stages, H timelines, I decisions, J disagreement, K notifications, L
 * returns, M documents and confidentiality, N action plans, O learning, P publication, Q scrutiny,
 * R finance, S family and practitioners, T audits and U the framework itself.
 */
public final class RuleRegister {
  private RuleRegister() {}

  /** What the system has to do about a rule. */
  public enum Kind {
    /** The system refuses or blocks a breach. */
    ENFORCE,
    /** The system calculates it. */
    DERIVE,
    /** The system sends a reminder or opens a task. */
    PROMPT,
    /** The system provides a place to record it. */
    RECORD,
    /** Informational text only. */
    INFORM
  }

  /**
   * One rule in the register.
   *
   * @param partnership the id of the partnership whose framework states it
   * @param topic the topic letter, from A (bodies) to U (the framework itself)
   */
  public record Row(String id, String partnership, String topic, Kind kind, String message) {}

  /** Returns all rows, in file order. */
  public static List<Row> rows() {
    return text().lines().skip(1).filter(line -> !line.isBlank()).map(RuleRegister::row).toList();
  }

  /** Parses five columns, of which only the last may contain commas. */
  private static Row row(String line) {
    String[] cells = line.split(",", 5);
    return new Row(cells[0], cells[1], cells[2], Kind.valueOf(cells[3]), cells[4]);
  }

  private static String text() {
    try (InputStream in = RuleRegister.class.getResourceAsStream("/register/rules.csv")) {
      if (in == null) {
        throw new IllegalStateException("The register of rules is not there.");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
