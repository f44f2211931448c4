package org.candour.application.reporting.history;

import static org.candour.application.reporting.history.HistoryColumns.DECIDED;
import static org.candour.application.reporting.history.HistoryColumns.ENDED;
import static org.candour.application.reporting.history.HistoryColumns.OUTCOME;
import static org.candour.application.reporting.history.HistoryColumns.PUBLISHED;
import static org.candour.application.reporting.history.HistoryColumns.RECEIVED;
import static org.candour.application.reporting.history.HistoryColumns.REFERENCE;
import static org.candour.application.reporting.history.HistoryColumns.REPORTED;
import static org.candour.application.reporting.history.HistoryColumns.SIGNED_OFF;
import static org.candour.application.reporting.history.HistoryColumns.THEMES;
import static org.candour.application.reporting.history.HistoryColumns.TITLE;
import static org.candour.application.reporting.history.HistoryColumns.TYPE;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;

/** Parses the rows of a tracker into past reviews. A known reference corrects that review. */
final class PastReviewParser {
  private static final int MAX_REFERENCE = 80;

  private final HistoryTarget target;
  private final HistoryColumns columns;
  private final HistoryNames names;
  private final Map<String, PastReview> stored = new HashMap<>();
  private final Map<String, String> seenAt = new HashMap<>();
  private final Set<String> references;
  private final Set<String> cases;
  private final boolean replaces;

  PastReviewParser(HistoryTarget target, Set<String> options) {
    this.replaces = options.contains(HistoryTarget.REPLACE);
    this.target = target;
    this.columns = target.historyColumns();
    this.names = target.names();
    this.cases = target.cases().stream().map(HistoryTarget::key).collect(Collectors.toSet());
    this.references =
        target.references().stream().map(HistoryTarget::key).collect(Collectors.toSet());
  }

  /** A file of new reviews does not need the history to be read. */
  private Optional<PastReview> stored(String key) {
    if (stored.isEmpty() && references.contains(key)) {
      target.stored().stream()
          .filter(review -> review.state() != PastReview.State.PLAN_ONLY)
          .forEach(review -> stored.put(HistoryTarget.key(review.reference()), review));
    }
    return Optional.ofNullable(stored.get(key));
  }

  Optional<HistoryChange> parse(HistoryCells cells) {
    ImportRow row = cells.row();
    String key = HistoryTarget.key(cells.limited(REFERENCE, row.line(REFERENCE), MAX_REFERENCE));
    if (key.isEmpty()) {
      return row.reject("It has no reference.");
    }
    if (row.line(RECEIVED).isEmpty()) {
      return row.reject("It has no date of referral.");
    }
    if (cases.contains(key)) {
      return row.reject("A case in this service has this reference, so it is already counted.");
    }
    if (seenAt.containsKey(key)) {
      return row.reject("Its reference is the same as in " + seenAt.get(key) + ".");
    }
    Optional<PastReview> before = stored(key);
    if (before.flatMap(PastReview::continuedIn).isPresent()) {
      return row.reject("This review is now a case, so it is updated there.");
    }
    Optional<ReviewType> type = type(cells, before);
    Optional<LocalDate> received = cells.pastDay(RECEIVED);
    if (type.isEmpty() || received.isEmpty()) {
      return Optional.empty();
    }
    PastReview after = review(cells, before, type.get(), received.get());
    if (row.isRejected()) {
      return Optional.empty();
    }
    if (before.isEmpty() && wasDisposedOf(after)) {
      return row.reject(
          "A review of this type, referred and decided on these dates, has been disposed of and is still counted.");
    }
    seenAt.put(key, cells.source());
    if (before.filter(old -> content(old).equals(content(after))).isPresent()) {
      return row.reject(HistoryChange.UNCHANGED);
    }
    if (!replaces && before.filter(old -> mayBeAnother(row, old, after)).isPresent()) {
      return row.reject(
          "A review with this reference, referred on "
              + LondonTime.format(before.orElseThrow().dates().received())
              + ", is already imported, and this may be a different one. Give it another reference, or select “Replace earlier reviews”.");
    }
    before.ifPresent(old -> new ReplacedValues(row, names).note(old, after));
    if (after.isUnderWay()) {
      row.note("It is still under way. After saving, you can continue it as a case.");
    } else if (after.dates().ended().isEmpty() && after.dates().published().isEmpty()) {
      row.note("With no closing date, it counts as ended on its latest date.");
    }
    return Optional.of(
        new HistoryChange(
            after,
            List.of(
                before.isPresent() ? HistoryChange.CORRECTED : HistoryChange.NEW,
                after.reference(),
                after.title(),
                type.get().name(),
                LondonTime.format(received.get()),
                option(type.get(), after.outcome()).map(DecisionOption::label).orElse(""),
                after.isUnderWay() ? "Under way" : LondonTime.format(after.dates().end()),
                String.join(", ", names.themes(after.themes())))));
  }

  /** Disposal erases the reference, so an old tracker would otherwise count the review twice. */
  private boolean wasDisposedOf(PastReview review) {
    return references.contains("")
        && target.stored().stream()
            .anyMatch(
                old ->
                    old.isDisposedOf()
                        && old.type().equals(review.type())
                        && old.dates().received().equals(review.dates().received())
                        && old.dates().decided().equals(review.dates().decided()));
  }

  /** Two trackers can use the same reference, so the title or date of referral must agree too. */
  private static boolean mayBeAnother(ImportRow row, PastReview old, PastReview now) {
    boolean sameTitle =
        !row.line(TITLE).isEmpty()
            && HistoryTarget.key(old.title()).equals(HistoryTarget.key(now.title()));
    return !sameTitle && !old.dates().received().equals(now.dates().received());
  }

  static Optional<DecisionOption> option(ReviewType type, String id) {
    return id.isEmpty()
        ? Optional.empty()
        : PastReviewSummariser.outcomes(type).stream()
            .filter(option -> option.id().equals(id))
            .findFirst();
  }

  private static List<Object> content(PastReview review) {
    return List.of(
        review.reference(),
        review.type(),
        review.title(),
        review.outcome(),
        review.dates(),
        review.state(),
        review.themes(),
        review.notes());
  }

  private PastReview blank(LocalDate received) {
    Optional<LocalDate> none = Optional.empty();
    PastReview.Dates dates = new PastReview.Dates(received, none, none, none, none, none);
    return new PastReview(
        Ids.next(target.now()), "", "", "", "", dates, List.of(), "", "", received, List.of());
  }

  private PastReview review(
      HistoryCells cells, Optional<PastReview> before, ReviewType type, LocalDate received) {
    PastReview old = before.orElseGet(() -> blank(received));
    ReviewStateParser states = new ReviewStateParser(cells, LondonTime.dayOf(target.now()));
    Optional<PastReview.State> stated = states.stated();
    String outcome = cells.orStored(OUTCOME, () -> outcome(cells, type), old.outcome());
    PastReview.Dates dates =
        dates(
            cells, old.dates(), received, stated.equals(Optional.of(PastReview.State.UNFINISHED)));
    ImportRow row = cells.row();
    return new PastReview(
        old.id(),
        row.line(REFERENCE),
        type.id(),
        cells.orStored(
            TITLE,
            () -> cells.limitedOr(TITLE, row.line(TITLE), PastReview.LONGEST_TITLE, old.title()),
            old.title()),
        outcome,
        dates,
        cells.orStored(THEMES, cells::themes, old.themes()),
        cells.notes(old.notes()),
        cells.source(),
        LondonTime.dayOf(target.now()),
        old.items(),
        stated.orElseGet(
            () -> states.inferred(dates, option(type, outcome), before.map(PastReview::state))),
        old.continuedIn());
  }

  /** A sheet without a column for the type holds one type, which the user selects. */
  private Optional<ReviewType> type(HistoryCells cells, Optional<PastReview> before) {
    ImportRow row = cells.row();
    String text = row.line(TYPE);
    List<ReviewType> types = columns.types();
    String onlyType = types.size() == 1 ? types.get(0).id() : "";
    Optional<String> id =
        text.isEmpty()
            ? before
                .map(PastReview::type)
                .filter(names.framework().reviews()::containsKey)
                .or(() -> row.valueInSheet(TYPE, "", onlyType))
            : row.value(TYPE, text, cells.byShortName(TYPE, text));
    if (id.isEmpty()) {
      cells.unmatched(TYPE, text);
    }
    return id.map(names.framework().reviews()::get);
  }

  /** One word can serve several types, so it maps to the type's own option with that meaning. */
  private String outcome(HistoryCells cells, ReviewType type) {
    List<DecisionOption> own = PastReviewSummariser.outcomes(type);
    String text = ImportColumn.normaliseValue(cells.row().line(OUTCOME));
    Optional<DecisionOption> named =
        own.stream()
            .filter(option -> ImportColumn.normaliseValue(option.label()).equals(text))
            .findFirst();
    if (named.isPresent()) {
      return named.get().id();
    }
    Optional<String> chosen = cells.choice(OUTCOME, "");
    if (chosen.isEmpty()) {
      return "";
    }
    Set<String> concepts =
        columns.outcomes().stream()
            .filter(option -> option.id().equals(chosen.get()))
            .findFirst()
            .orElseThrow()
            .concepts();
    Optional<DecisionOption> option =
        own.stream()
            .filter(each -> each.id().equals(chosen.get()))
            .findFirst()
            .or(
                () ->
                    own.stream()
                        .filter(each -> !concepts.isEmpty() && each.concepts().equals(concepts))
                        .findFirst());
    if (option.isEmpty()) {
      cells.keep(OUTCOME, cells.row().line(OUTCOME));
      cells
          .row()
          .guess(OUTCOME, "“" + type.name() + "” has no such outcome, so it is kept in the notes.");
    }
    return option.map(DecisionOption::id).orElse("");
  }

  private static PastReview.Dates dates(
      HistoryCells cells, PastReview.Dates old, LocalDate received, boolean underWay) {
    if (underWay) {
      cells.keep(ENDED, cells.row().line(ENDED));
    }
    return new PastReview.Dates(
        received,
        later(cells, DECIDED, old.decided(), received),
        later(cells, REPORTED, old.reported(), received),
        later(cells, SIGNED_OFF, old.signedOff(), received),
        later(cells, PUBLISHED, old.published(), received),
        underWay ? Optional.empty() : later(cells, ENDED, old.ended(), received),
        Stream.of(RECEIVED, DECIDED, REPORTED).anyMatch(cells::isApproximate)
            || (old.approximate() && !cells.row().has(DECIDED) && !cells.row().has(REPORTED)));
  }

  /** Returns a day that cannot be before the referral. The month of the referral is allowed. */
  private static Optional<LocalDate> later(
      HistoryCells cells, String column, Optional<LocalDate> stored, LocalDate received) {
    Optional<LocalDate> day = cells.orStored(column, () -> cells.pastDay(column), stored);
    if (day.filter(received::isAfter).isEmpty()) {
      return day;
    }
    if (!cells.isApproximate(column) || day.get().isBefore(received.withDayOfMonth(1))) {
      String reason =
          LondonTime.format(day.get())
              + " is before the referral on "
              + LondonTime.format(received)
              + ".";
      // A date that is already stored is never dropped for a row that does not give it.
      return cells.row().has(column) ? cells.discard(column, reason) : cells.row().reject(reason);
    }
    return Optional.of(received);
  }
}
