package org.candour.application.common.imports;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words that release 1.0.0 read rightly, which are default matches for API dates before
 * 2026-12-31. The table is frozen: everyone else is asked what a value means.
 */
public enum ReleasedWords {
  ATTENDANCE(
      Map.of(
          "attended", "present|in person|online|late|completed?|(white )?(heavy )?check mark",
          "absent",
              "dna|apologies|cancell?ed|withdrawn|no show|not attended|not attending|waiting list")),
  MEMBERSHIP(
      Map.of(
          "current", "a|open|active|current|registered|live|open but proposed to close",
          "ended",
              "c|d|p|proposed|proposed to open|not yet open|(permanently )?(closed|inactive|not active|dormant|de ?registered|dissolved|merged|archived|cancelled|left|leaver|resigned|retired|former|ended)( .*)?")),
  NO_DATE(Map.of("current", "n a|none|null|not known|tbc|ongoing")),
  OPEN_WORK(
      Map.of(
          "in-progress",
              "(still )?(on ?going|under ?way|in progress|started|active|live|part(ly|ially) completed?)",
          "not-started",
              "(still )?(open|outstanding|overdue|pending|to do|on hold|paused|delayed|incomplete)|not (yet )?(started|completed?|done|finished|concluded|closed)")),
  DONE_ACTION(Map.of("reported-done", "completed?|done|finished|concluded")),
  FINISHED_REVIEW(Map.of("finished", "completed?|done|finished|concluded|closed|ended|published")),
  /** Headings under which a date cannot be a target. */
  DONE_HEADING(Map.of("reported-done", "completed( on)?|date completed.*|actual completion.*")),
  /** Headings under which "Yes" means current or attended. */
  YES_HEADING(
      Map.of(
          "yes", "(active|current|open|attended|attendance|(attendance )?status)( y n| yes no)?")),
  /** Headings under which an empty cell does not mean no. */
  BLANK_HEADING(Map.of("current", "(.* )?status( .*)?|(current or )?left|open (or )?closed"));

  private static final Pattern CLAUSE_END = Pattern.compile("[.,;:(\\n]| [-–] ");

  @SuppressWarnings("ImmutableEnumChecker") // The map is unmodifiable.
  private final Map<String, Pattern> byMeaning;

  ReleasedWords(Map<String, String> words) {
    byMeaning =
        words.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, entry -> Pattern.compile(entry.getValue())));
  }

  Optional<String> meaningOf(String text) {
    String words = ImportColumn.normaliseValue(text);
    return byMeaning.entrySet().stream()
        .filter(entry -> entry.getValue().matcher(words).matches())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the first of these cells' opening clauses that is among the words. */
  public Optional<String> openingIn(ImportRow row, String... columns) {
    return Stream.of(columns)
        .flatMap(column -> row.texts(column).stream())
        .map(text -> CLAUSE_END.split(text, 2)[0].strip())
        .filter(clause -> row.released(this, clause).isPresent())
        .findFirst();
  }

  /** Returns the meaning of a cell's words, or of its answer to its heading. */
  public Optional<String> answerIn(ImportRow row, HeadedText cell, String yes, String no) {
    return row.released(YES_HEADING, cell.heading())
        .flatMap(heading -> YesOrNo.read(cell.text()))
        // Under "Status", a number is a code from the file's own key.
        .filter(
            answer ->
                !cell.text().matches("\\d")
                    || row.released(BLANK_HEADING, cell.heading()).isEmpty())
        .map(answer -> answer ? yes : no)
        .or(
            () ->
                row.released(this, cell.text() + cell.symbolNames())
                    // A tick, like "Yes", only agrees with its heading.
                    .filter(
                        id ->
                            cell.symbolNames().isEmpty()
                                || row.released(YES_HEADING, cell.heading()).isPresent()));
  }
}
