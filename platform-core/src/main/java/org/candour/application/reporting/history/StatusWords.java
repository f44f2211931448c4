package org.candour.application.reporting.history;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.engine.summary.ActionSummary;

/** The words for progress that mean the same in every file. A colour and "on track" do not. */
final class StatusWords {
  private static final Pattern CLAUSE_END = Pattern.compile("[.,;:(\\n]| [-–] ");
  private static final Map<Pattern, ActionSummary.Status> WORDS =
      Map.of(
          Pattern.compile("completed?|done|finished|concluded"), ActionSummary.Status.REPORTED_DONE,
          Pattern.compile(
                  "(still )?(on ?going|under ?way|in progress|started|active|live|part(ly|ially) completed?)"),
              ActionSummary.Status.IN_PROGRESS,
          Pattern.compile(
                  "(still )?(open|outstanding|overdue|pending|to do|on hold|paused|delayed|incomplete)"
                      + "|not (yet )?(started|completed?|done|finished|concluded|closed)"),
              ActionSummary.Status.NOT_STARTED);

  private StatusWords() {}

  static Optional<ActionSummary.Status> of(String text) {
    String words = ImportColumn.normaliseValue(text);
    return WORDS.entrySet().stream()
        .filter(known -> known.getKey().matcher(words).matches())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Returns the first clause of the first of these cells that begins by saying that work is open.
   */
  static Optional<String> openIn(ImportRow row, String... columns) {
    return Stream.of(columns)
        .flatMap(column -> row.texts(column).stream())
        .map(text -> CLAUSE_END.split(text, 2)[0].strip())
        .filter(clause -> of(clause).filter(ActionSummary.Status::isOpen).isPresent())
        .findFirst();
  }
}
