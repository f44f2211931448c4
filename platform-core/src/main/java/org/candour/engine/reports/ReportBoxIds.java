package org.candour.engine.reports;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;

/**
 * The ids of the boxes that Candour adds to a report's sections. Their text is saved like the
 * answer to a question. No policy's id starts with an underscore.
 */
public final class ReportBoxIds {
  /** The author's summary for page 1. */
  public static final String SUMMARY = "_summary";

  /** The ids of the events to print, separated by spaces. */
  public static final String EVENTS = "_events";

  /** The longest summary, and the longest account that takes its place. */
  public static final int MOST_SUMMARY_WORDS = 120;

  private static final String AGENCY = "_agency-";
  private static final String STATEMENT = "_statement-";
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]");

  private ReportBoxIds() {}

  /** Returns the id of the box for an agency's involvement. */
  public static String ofAgency(String agency) {
    return AGENCY + agency;
  }

  /** Returns the id of the box for a copied statement about the present. */
  public static String ofStatement(ReviewAnswer statement) {
    return STATEMENT + statement.sequence() + "-" + statement.field().id();
  }

  public static boolean isBox(String id) {
    return id.startsWith("_");
  }

  public static boolean isAgency(String id) {
    return id.startsWith(AGENCY);
  }

  /** Returns the ids of the boxes whose text an event saves. */
  public static Stream<String> savedBy(JournalEvent event) {
    return event.answers().keySet().stream()
        .flatMap(key -> ReportEvent.ReportSectionSaved.questionOf(key).stream())
        .filter(ReportBoxIds::isBox);
  }

  /** Returns what a case's history calls a box. */
  public static String label(String id) {
    if (isAgency(id)) {
      return "An agency’s involvement";
    }
    return switch (id) {
      case SUMMARY -> "Summary";
      case EVENTS -> "Events to print";
      default -> "Current position";
    };
  }

  public static boolean fitsSummary(String text) {
    return Stream.of(text.split("\\s+", -1)).filter(WORD.asPredicate()).count()
        <= MOST_SUMMARY_WORDS;
  }
}
