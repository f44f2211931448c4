package org.candour.application.reporting.history;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.common.imports.CellDateParser;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.ImportTarget;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.time.LondonTime;

/**
 * A partnership's history as the target of an import.
 *
 * @param references those of the past reviews that it already has
 * @param stored those reviews, which are read on first use
 * @param holders what the caller can add items to
 * @param cases the references of its live cases
 * @param matters the rows of its other business, such as logs of actions from meetings
 * @param plans reads the plan of a case or a matter, by its id
 */
record HistoryTarget(
    HistoryContents contents,
    HistoryNames names,
    NamedOwners owners,
    List<String> references,
    List<PastReview> stored,
    List<PastReview> holders,
    Set<String> cases,
    List<CaseRow> matters,
    Function<String, CasePlanMatcher> plans,
    Instant now)
    implements ImportTarget<HistoryChange> {
  static final String MONTH_FIRST = "month-first";
  static final String BY_COLOUR = "status-by-colour";
  static final String SPLIT_LINES = "action-per-line";
  static final String TRACK = "track-actions";
  static final String PROPOSE = "propose-actions";
  static final String KEEP = "keep-earlier";
  static final String REPLACE = "replace-reviews";
  private static final int MAX_ROWS = 5_000;

  /** Returns a reference in a form that ignores case, spacing, punctuation and leading zeros. */
  static String key(String reference) {
    String text = ImportColumn.normaliseValue(reference);
    StringBuilder key = new StringBuilder(text.length());
    int last = ' ';
    for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      int c = text.codePointAt(i);
      if (isDigit(c) ? Character.isLetter(last) : isDigit(last) && Character.isLetter(c)) {
        key.append(' ');
        last = ' ';
      }
      boolean leadingZero =
          c == '0'
              && !Character.isDigit(last)
              && i + 1 < text.length()
              && isDigit(text.charAt(i + 1));
      if (!leadingZero) {
        key.appendCodePoint(c);
        last = c;
      }
    }
    return key.toString();
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  @Override
  public List<ImportColumn> columns() {
    return historyColumns().of(contents);
  }

  HistoryColumns historyColumns() {
    return new HistoryColumns(names.framework(), names.allThemes(), holders);
  }

  @Override
  public List<ImportOption> options() {
    ImportOption monthFirst = new ImportOption(MONTH_FIRST, "Dates have the month first");
    ImportOption keep =
        new ImportOption(KEEP, "Add reworded rows as new ones, and keep the earlier wording too");
    return switch (contents) {
      case REVIEWS ->
          List.of(
              monthFirst,
              new ImportOption(REPLACE, "Replace earlier reviews that have the same reference"));
      case FINDINGS, RECOMMENDATIONS -> List.of(monthFirst, keep);
      case ACTIONS ->
          List.of(
              new ImportOption(
                  TRACK,
                  "Give open actions to their owners, with tasks and reminders. Owners will read each action, so check that it names no one"),
              new ImportOption(
                  PROPOSE,
                  "If a case’s plan has yet to be agreed, only propose its actions that have not started. They start when it is agreed"),
              monthFirst,
              new ImportOption(
                  BY_COLOUR, "Take the status from the fill colour, even where a cell has text"),
              new ImportOption(SPLIT_LINES, "Each line in a cell is a separate action"),
              keep);
    };
  }

  @Override
  public List<String> headings() {
    return switch (contents) {
      case REVIEWS ->
          List.of("Change", "Reference", "Title", "Type", "Referred", "Outcome", "Ended", "Themes");
      case FINDINGS -> List.of("Change", "Review", "Finding", "Good practice", "Themes");
      case RECOMMENDATIONS -> List.of("Change", "Review", "Recommendation", "Themes");
      case ACTIONS ->
          List.of(
              "Change", "Review", "Recommendation", "Action", "Agency", "Due", "Status", "Effect");
    };
  }

  @Override
  public List<String> describe(HistoryChange change) {
    return change.cells();
  }

  @Override
  public RowParser<HistoryChange> parser(Set<String> options) {
    // Each parser indexes the whole history, so only the one that is needed is created.
    if (contents == HistoryContents.REVIEWS) {
      return parser(options, new PastReviewParser(this, options)::parse, () -> {});
    }
    PastItemParser items = new PastItemParser(this, options);
    return parser(options, items::parse, items::startSheet);
  }

  private RowParser<HistoryChange> parser(
      Set<String> options,
      Function<HistoryCells, Optional<HistoryChange>> parser,
      Runnable onNewSheet) {
    return new RowParser<>() {
      private HistoryCells.Context context =
          new HistoryCells.Context(
              columns(), new CellDateParser(LondonTime.dayOf(now), options.contains(MONTH_FIRST)));

      @Override
      public void startSheet(List<ImportRow> rows) {
        context = context.forSheet(rows);
        onNewSheet.run();
      }

      @Override
      public Optional<HistoryChange> parse(ImportRow row) {
        return parser.apply(new HistoryCells(row, context));
      }

      @Override
      public Optional<String> problem(List<HistoryChange> taken) {
        if (contents != HistoryContents.REVIEWS && holders.isEmpty()) {
          return Optional.of(
              "Import your past reviews first, so that each row can be linked to one.");
        }
        if (taken.stream().mapToInt(change -> change.toTrack().size()).sum()
            > HistoryService.MAX_TRACKED) {
          return Optional.of(ActionTracker.TOO_MANY + " Split the file, or clear that option.");
        }
        return taken.size() > MAX_ROWS
            ? Optional.of(
                String.format(
                    Locale.UK,
                    "This would import %,d rows, and the limit for one import is %,d. Split the file.",
                    taken.size(),
                    MAX_ROWS))
            : Optional.empty();
      }
    };
  }
}
