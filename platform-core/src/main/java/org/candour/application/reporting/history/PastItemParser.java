package org.candour.application.reporting.history;

import static org.candour.application.reporting.history.HistoryColumns.ACTION;
import static org.candour.application.reporting.history.HistoryColumns.ACTION_NUMBER;
import static org.candour.application.reporting.history.HistoryColumns.FINDING;
import static org.candour.application.reporting.history.HistoryColumns.FINDING_NUMBER;
import static org.candour.application.reporting.history.HistoryColumns.GOOD_PRACTICE;
import static org.candour.application.reporting.history.HistoryColumns.RECOMMENDATION;
import static org.candour.application.reporting.history.HistoryColumns.RECOMMENDATION_NUMBER;
import static org.candour.application.reporting.history.HistoryColumns.REVIEW;
import static org.candour.application.reporting.history.HistoryColumns.THEMES;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastItem.Kind;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.PastItemMerger.Identity;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ActionSummary;

/**
 * Parses rows of findings, recommendations or actions. A blank review or recommendation continues
 * the one above, and a heading gives its theme to the rows below.
 */
final class PastItemParser {
  private static final int MAX_TEXT = 4_000;
  private static final int MAX_NUMBER = 40;
  private static final int MAX_ITEMS = 500;
  private static final int MAX_HEADING_WORDS = 5;
  private static final Pattern BULLET = Pattern.compile("^(?:[-•*]|\\(?\\w{1,2}[.)])\\s+");

  private final HistoryTarget target;
  private final Set<String> options;
  private final HistoryNames names;
  private final PastItemMerger merger;
  private final Map<String, String> reviewsByKey = new HashMap<>();
  private final Map<String, CaseRow> mattersByKey = new HashMap<>();

  private final Map<String, CasePlanMatcher> plansByCase = new HashMap<>();
  private String reviewAbove = "";
  private List<String> headingThemes = List.of();

  /** The recommendation above. Its text is empty if there is none. */
  private Recommendation above = Recommendation.NONE;

  private record Recommendation(String review, String number, String text) {
    static final Recommendation NONE = new Recommendation("", "", "");
  }

  PastItemParser(HistoryTarget target, Set<String> options) {
    this.target = target;
    this.options = options;
    this.names = target.names();
    this.merger =
        new PastItemMerger(target.holders(), target.now(), !options.contains(HistoryTarget.KEEP));
    // A title that two reviews share names neither, and a reference comes before any title.
    target
        .holders()
        .forEach(
            review ->
                reviewsByKey.merge(HistoryTarget.key(review.title()), review.id(), (a, b) -> ""));
    target
        .holders()
        .forEach(review -> reviewsByKey.put(HistoryTarget.key(review.reference()), review.id()));
    for (PastReview review : target.holders()) {
      review
          .continuedIn()
          .ifPresent(live -> reviewsByKey.put(HistoryTarget.key(live.reference()), review.id()));
    }
    target
        .matters()
        .forEach(matter -> mattersByKey.put(HistoryTarget.key(matter.reference()), matter));
    reviewsByKey.remove("");
    reviewsByKey.values().removeIf(String::isEmpty);
  }

  void startSheet() {
    reviewAbove = "";
    headingThemes = List.of();
    above = Recommendation.NONE;
  }

  Optional<HistoryChange> parse(HistoryCells cells) {
    ImportRow row = cells.row();
    Optional<String> heading = heading(cells);
    if (heading.isPresent()) {
      return row.reject(heading.get());
    }
    Optional<String> inMatter = alreadyInMatter(cells);
    if (inMatter.isPresent()) {
      reviewAbove = row.line(REVIEW);
      return row.reject(inMatter.get());
    }
    Optional<String> review = review(cells);

    if (review.isEmpty()) {
      return Optional.empty();
    }
    if (merger.review(review.get()).items().size() >= MAX_ITEMS) {
      return row.reject(
          "A past review can have up to " + MAX_ITEMS + " findings, recommendations and actions.");
    }
    return switch (target.contents()) {
      case FINDINGS -> single(cells, review.get(), Kind.FINDING, FINDING, FINDING_NUMBER);
      case RECOMMENDATIONS ->
          single(cells, review.get(), Kind.RECOMMENDATION, RECOMMENDATION, RECOMMENDATION_NUMBER);
      case REVIEWS, ACTIONS -> planRow(cells, review.get());
    };
  }

  /** Returns why the row is left out, if it only names a review or a theme for the rows below. */
  private Optional<String> heading(HistoryCells cells) {
    ImportRow row = cells.row();
    String column = row.onlyColumn().orElse("");
    String text = row.line(column);
    if (column.equals(REVIEW) && reviewsByKey.containsKey(HistoryTarget.key(text))) {
      reviewAbove = text;
      headingThemes = List.of();
      return Optional.of("A heading that names the review of the rows below.");
    }
    boolean isShort = text.split(" ", -1).length <= MAX_HEADING_WORDS && !text.endsWith(".");
    boolean inPlan = target.contents() == HistoryContents.ACTIONS && column.equals(RECOMMENDATION);
    if (!column.equals(THEMES) && !(isShort && (inPlan || column.endsWith("-number")))) {
      return Optional.empty();
    }
    headingThemes =
        row
            .value(
                THEMES,
                text.replaceFirst("(?i)^theme\\s*\\d*\\s*[:.–-]\\s*", ""),
                cells.none(THEMES))
            .filter(id -> !id.equals(cells.none(THEMES)))
            .stream()
            .toList();
    above = Recommendation.NONE;
    return Optional.of(
        headingThemes.isEmpty()
            ? "A heading. To give the rows below a theme, select one under “Match the values”."
            : "A heading. The rows below get the theme “"
                + names.themes(headingThemes).get(0)
                + "”.");
  }

  /** Returns why the row is left out, if it names a matter that already has its action. */
  private Optional<String> alreadyInMatter(HistoryCells cells) {
    ImportRow row = cells.row();
    CaseRow matter = mattersByKey.get(HistoryTarget.key(row.line(REVIEW)));
    if (matter == null) {
      return Optional.empty();
    }
    CasePlanMatcher plan = plansByCase.computeIfAbsent(matter.id(), target.plans());
    return plan.action(wanted(row, row.text(ACTION), ActionProgressParser.agency(cells)))
        .map(id -> alreadyIn(matter.reference(), plan, id));
  }

  /** A sheet without references belongs to one review, which its name may give. */
  private Optional<String> review(HistoryCells cells) {
    ImportRow row = cells.row();
    String text = row.line(REVIEW);
    if (text.isEmpty() && !reviewAbove.isEmpty()) {
      text = reviewAbove;
      row.guess(REVIEW, "No review is given, so it belongs to the one above.");
    } else if (!text.equals(reviewAbove) && !reviewAbove.isEmpty()) {
      headingThemes = List.of();
    }
    reviewAbove = text;
    String known = reviewsByKey.get(HistoryTarget.key(text));
    if (known != null) {
      return Optional.of(known);
    }
    Optional<String> chosen =
        row.valueInSheet(
            REVIEW,
            text,
            text.isEmpty()
                ? reviewsByKey.getOrDefault(HistoryTarget.key(row.sheetName()), unnamed())
                : "");
    if (chosen.isEmpty() && text.isEmpty()) {
      cells.unmatched(REVIEW, text);
    } else if (chosen.isEmpty()) {
      row.reject(
          REVIEW,
          ImportRow.quote(text)
              + " is not a past review. Import that review first, or select one under “Match the values”.");
    } else if (chosen.get().equals(PlanHolders.NO_REVIEW)) {
      cells.keep(REVIEW, text);
      row.note("It is linked to no review. To link it, select one under “Match the values”.");
    }
    return chosen;
  }

  /** Returns the holder to suggest for rows that name no review; empty if the user must choose. */
  private String unnamed() {
    return target.contents() == HistoryContents.ACTIONS
            && (options.contains(HistoryTarget.TRACK) || target.holders().size() == 1)
        ? PlanHolders.NO_REVIEW
        : "";
  }

  /** Returns the row's themes with those of its heading; empty if its sheet gives none. */
  private Optional<List<String>> themes(HistoryCells cells) {
    return cells.row().has(THEMES) || !headingThemes.isEmpty()
        ? Optional.of(
            Stream.concat(headingThemes.stream(), cells.themes().stream()).distinct().toList())
        : Optional.empty();
  }

  private Optional<HistoryChange> single(
      HistoryCells cells, String review, Kind kind, String column, String numberColumn) {
    ImportRow row = cells.row();
    String text = cells.limited(column, row.text(column), MAX_TEXT);
    if (text.isEmpty()) {
      return row.reject("It has no " + column + ".");
    }
    Optional<String> inCase =
        kind == Kind.RECOMMENDATION ? planOf(review).recommendation(text) : Optional.empty();
    if (inCase.isPresent()) {
      return row.reject(alreadyIn(review, inCase.get()));
    }
    String number = cells.limitedOr(numberColumn, row.line(numberColumn), MAX_NUMBER, "");
    Identity identity = new Identity(kind, number, "", text, "", "", cells.source());
    Optional<PastItem> repeated = merger.repeated(review, identity).findFirst();
    if (repeated.isPresent()) {
      return row.reject("The same as an earlier row for this review.");
    }
    PastItem old = merger.find(review, identity);
    PastItem item =
        new PastItem(
            old.id(),
            kind,
            cells.orStored(numberColumn, () -> number, old.number()),
            "",
            text,
            themes(cells).orElse(old.themes()),
            cells.orStored(GOOD_PRACTICE, () -> isGoodPractice(cells), old.goodPractice()),
            PastItem.Progress.NONE,
            cells.notes(old.notes()),
            cells.source());
    if (row.isRejected()) {
      return Optional.empty();
    }
    List<String> shown = new ArrayList<>(List.of(text));
    if (kind == Kind.FINDING) {
      shown.add(item.goodPractice() ? "Yes" : "No");
    }
    shown.add(String.join(", ", names.themes(item.themes())));
    return change(row, review, save(row, review, old, item), shown, List.of());
  }

  private static boolean isGoodPractice(HistoryCells cells) {
    ImportRow row = cells.row();
    String text = row.line(GOOD_PRACTICE);
    if (text.isEmpty()) {
      return false;
    }
    Optional<String> value = row.value(GOOD_PRACTICE);
    if (value.isEmpty()) {
      cells.unmatched(GOOD_PRACTICE, text);
    }
    return value.filter("yes"::equals).isPresent();
  }

  private Optional<HistoryChange> planRow(HistoryCells cells, String review) {
    ImportRow row = cells.row();
    Recommendation recommendation = recommendation(cells, review);
    List<String> given = actionTexts(cells);
    if (given.isEmpty() && row.text(RECOMMENDATION).isEmpty()) {
      return row.reject("It has no action.");
    }
    if (!given.isEmpty() && row.text(ACTION).codePoints().noneMatch(Character::isLetter)) {
      return row.reject(
          ImportRow.quote(row.line(ACTION))
              + " does not say what must be done. Check which column is the action to be taken.");
    }
    List<String> texts = new ArrayList<>();
    List<String> inCase = new ArrayList<>();
    if (merger.review(review).continuedIn().isEmpty() || given.isEmpty()) {
      texts.addAll(given);
    } else {
      String agency = ActionProgressParser.agency(cells);
      for (String text : given) {
        actionInCase(row, review, text, agency).ifPresentOrElse(inCase::add, () -> texts.add(text));
      }
    }
    if (given.isEmpty()) {
      planOf(review).recommendation(recommendation.text()).ifPresent(inCase::add);
    }
    if (texts.isEmpty() && !inCase.isEmpty()) {
      return row.reject(alreadyIn(review, inCase.get(0)));
    }
    inCase.forEach(id -> row.note(alreadyIn(review, id) + " The other lines are imported."));

    String number = cells.limitedOr(ACTION_NUMBER, row.line(ACTION_NUMBER), MAX_NUMBER, "");
    Optional<List<String>> themes = themes(cells);
    PastItem.Progress progress =
        texts.isEmpty() ? PastItem.Progress.NONE : ActionProgressParser.parse(cells, options);
    if (texts.isEmpty()) {
      Stream.of(
              HistoryColumns.AGENCY,
              HistoryColumns.DUE,
              HistoryColumns.STATUS,
              HistoryColumns.DONE,
              HistoryColumns.EFFECT,
              HistoryColumns.CHECKED)
          .forEach(column -> cells.keep(column, row.line(column)));
    }
    cells.keep(HistoryColumns.PERSON, row.line(HistoryColumns.PERSON));
    String notes = cells.notes("");
    if (row.isRejected()) {
      return Optional.empty();
    }
    Set<String> changes = new TreeSet<>();
    String parent =
        saveRecommendation(cells, recommendation, themes, texts.isEmpty() ? notes : "", changes);
    List<String> toTrack = new ArrayList<>();
    boolean intoCase =
        options.contains(HistoryTarget.TRACK) && merger.review(review).continuedIn().isPresent();
    boolean tracked = false;
    for (String text : texts) {
      Identity identity =
          new Identity(
              Kind.ACTION,
              given.size() > 1 ? "" : number,
              parent,
              text,
              progress.agency(),
              PastItem.ownerIn(notes),
              cells.source());
      PastItem old = merger.find(review, identity);
      tracked |= old.tracked().isPresent();
      PastItem action =
          new PastItem(
              old.id(),
              Kind.ACTION,
              cells.orStored(ACTION_NUMBER, () -> number, old.number()),
              keepsParent(row, old, parent) ? old.parent() : parent,
              text,
              themes.orElse(old.themes()),
              false,
              progressAfter(row, progress, old),
              cells.notes(old.notes()),
              cells.source());
      if (merger
          .repeated(review, identity)
          .noneMatch(earlier -> PastItemMerger.haveSameContent(earlier, action))) {
        save(row, review, old, action).ifPresent(changes::add);
        if (old.tracked().isEmpty()
            && (intoCase ? joinsCase(row, action) : becomesTask(row, action))) {
          if (toTrack.isEmpty() && isTask(action.progress())) {
            NamedOwners.nameIn(action.notes())
                .ifPresent(name -> row.note(recipient(name, action.progress().agency(), review)));
          }
          toTrack.add(action.id());
          changes.add(HistoryChange.TRACKED);
        }
      }
    }
    if (intoCase
        && toTrack.isEmpty()
        && merger
            .review(review)
            .item(parent)
            .filter(made -> made.tracked().isEmpty())
            .isPresent()) {
      toTrack.add(parent);
      changes.add(HistoryChange.TRACKED);
    }
    if (tracked) {
      String message = "This is already an ordinary action, so it is updated under Actions.";
      if (changes.isEmpty()) {
        return row.reject(message);
      }
      row.note(message);
    }
    return change(
        row,
        review,
        changes.stream()
            .findFirst()
            .map(
                first ->
                    toTrack.isEmpty() || changes.size() == 1
                        ? first
                        : first + (intoCase ? ", in the case" : ", with a task")),
        List.of(
            ImportRow.excerpt(recommendation.text()),
            String.join("\n", texts),
            names.agency(progress.agency()),
            progress.due().map(LondonTime::format).orElse(""),
            texts.isEmpty() ? "" : progress.status().label(),
            progress.effect().map(ActionPlanEvent.ImpactChecked.Result::label).orElse("")),
        toTrack);
  }

  /** A stored action moves only to a recommendation that its own row names. */
  private static boolean keepsParent(ImportRow row, PastItem old, String parent) {
    return parent.isEmpty()
        || (!old.text().isEmpty()
            && row.text(RECOMMENDATION).isEmpty()
            && row.line(RECOMMENDATION_NUMBER).isEmpty());
  }

  /** Each case is read once, and only if a row names it. */
  private CasePlanMatcher planOf(String review) {
    return merger
        .review(review)
        .continuedIn()
        .map(live -> plansByCase.computeIfAbsent(live.id(), target.plans()))
        .orElse(CasePlanMatcher.NONE);
  }

  private Optional<String> actionInCase(ImportRow row, String review, String text, String agency) {
    return planOf(review).action(wanted(row, text, agency));
  }

  private CasePlanMatcher.Wanted wanted(ImportRow row, String text, String agency) {
    return new CasePlanMatcher.Wanted(
        row.line(ACTION_NUMBER),
        text,
        agency,
        row.line(HistoryColumns.AGENCY),
        row.text(RECOMMENDATION),
        !options.contains(HistoryTarget.KEEP));
  }

  private String alreadyIn(String review, String id) {
    return alreadyIn(
        merger.review(review).continuedIn().orElseThrow().reference(), planOf(review), id);
  }

  private static String alreadyIn(String reference, CasePlanMatcher plan, String id) {
    return "Already in " + reference + ", as " + plan.name(id) + ". Make any changes there.";
  }

  /**
   * Returns whether an action becomes an ordinary one, and tells the user why an open one does not.
   */
  private boolean becomesTask(ImportRow row, PastItem action) {
    PastItem.Progress progress = action.progress();
    if (!options.contains(HistoryTarget.TRACK)) {
      return false;
    }
    if (progress.status() == ActionSummary.Status.NOT_RECORDED) {
      row.note(
          "It has no status, so no one gets a task. If it is open, say so under “Match the values”.");
    } else if (progress.status().isOpen() && !progress.hasOwnerAndDueDate()) {
      row.note("A task needs one agency and a due date. You can add what is missing after saving.");
    }
    return isTask(progress);
  }

  private static boolean isTask(PastItem.Progress progress) {
    return progress.status().isOpen() && progress.hasOwnerAndDueDate();
  }

  /**
   * A case takes an action of any status and any owner, but neither a date nor a status is made up.
   */
  private static boolean joinsCase(ImportRow row, PastItem action) {
    PastItem.Progress progress = action.progress();
    if (progress.due().isEmpty() || progress.status() == ActionSummary.Status.NOT_RECORDED) {
      row.note(
          "Until it has a due date and a status, only the business unit and the scrutineer see it in the case’s plan.");
      return false;
    }
    if (progress.status().isOpen() && progress.agency().isEmpty()) {
      row.note(
          "Its owner is not one agency, so the business unit records its progress or chooses a lead.");
    }
    return true;
  }

  /** Importing a plan again cannot take an overdue action's date or status away. */
  private PastItem.Progress progressAfter(ImportRow row, PastItem.Progress read, PastItem old) {
    PastItem.Progress stored = old.progress();
    PastItem.Progress merged = ActionProgressParser.merge(row, read, stored);
    if (old.tracked().isPresent() || !stored.isOverdue(LondonTime.dayOf(target.now()))) {
      return merged;
    }
    LocalDate missed = stored.due().orElseThrow();
    PastItem.Progress kept =
        new PastItem.Progress(
            merged.agency(),
            merged.status() == ActionSummary.Status.NOT_RECORDED
                ? stored.status()
                : merged.status(),
            merged.due().filter(missed::isAfter).or(stored::due),
            merged.done(),
            merged.effect(),
            merged.checked());
    if (!kept.equals(merged)) {
      row.note(
          "It is overdue, so it still counts as due on "
              + LondonTime.format(missed)
              + ". If that date was a mistake, remove the action and import it again.");
    }
    return kept;
  }

  /** Says who gets the task for an action that names a person. */
  private String recipient(String name, String agency, String review) {
    if (target.owners().find(name, agency).isEmpty()) {
      return "The task goes to "
          + names.agency(agency)
          + ", because "
          + ImportRow.quote(name)
          + " does not match exactly one person who has joined from there. The name is kept in the notes.";
    }
    return "The task goes to "
        + name
        + (merger.review(review).continuedIn().isPresent()
            ? ", or to their agency if they have a conflict of interest in the case."
            : ".");
  }

  private List<String> actionTexts(HistoryCells cells) {
    String text = cells.limited(ACTION, cells.row().text(ACTION), MAX_TEXT);
    return (options.contains(HistoryTarget.SPLIT_LINES)
            ? text.lines().map(line -> BULLET.matcher(line.strip()).replaceFirst(""))
            : Stream.of(text))
        .filter(action -> !action.isBlank())
        .toList();
  }

  /** Returns the recommendation that the row gives, refers to by number, or continues. */
  private Recommendation recommendation(HistoryCells cells, String review) {
    ImportRow row = cells.row();
    String text = cells.limited(RECOMMENDATION, row.text(RECOMMENDATION), MAX_TEXT);
    String number =
        cells.limited(RECOMMENDATION_NUMBER, row.line(RECOMMENDATION_NUMBER), MAX_NUMBER);
    if (text.isEmpty() && !number.isEmpty()) {
      List<PastItem> found = merger.numbered(review, number);
      Optional<PastItem> numbered = found.stream().findFirst().filter(only -> found.size() == 1);
      if (numbered.isEmpty()) {
        cells.keep(RECOMMENDATION_NUMBER, number);
        row.guess(
            RECOMMENDATION_NUMBER,
            "The review has "
                + (found.isEmpty() ? "no" : "more than one")
                + " recommendation with this number, so the action answers none.");
      }
      above =
          new Recommendation(
              review,
              numbered.map(PastItem::number).orElse(""),
              numbered.map(PastItem::text).orElse(""));
    } else if (!text.isEmpty() || !above.review().equals(review)) {
      above = new Recommendation(review, number, text);
    } else if (!above.text().isEmpty()) {
      row.guess(RECOMMENDATION, "No recommendation is given, so it answers the one above.");
    }
    return above;
  }

  /** Saves a recommendation where the file first gives it, and returns its id; empty for none. */
  private String saveRecommendation(
      HistoryCells cells,
      Recommendation given,
      Optional<List<String>> themes,
      String notes,
      Set<String> changes) {
    if (given.text().isEmpty()) {
      return "";
    }
    CasePlanMatcher plan = planOf(given.review());
    Optional<String> inCase = plan.recommendation(given.text());
    if (inCase.filter(plan::isProposed).isPresent()) {
      cells
          .row()
          .note("Its recommendation is only proposed in the case, so the action answers none.");
      return "";
    }
    Identity identity =
        new Identity(Kind.RECOMMENDATION, given.number(), "", given.text(), "", "", cells.source());
    Optional<PastItem> repeated = merger.repeated(given.review(), identity).findFirst();
    if (repeated.isPresent()) {
      return repeated.get().id();
    }
    PastItem old = merger.find(given.review(), identity);
    PastItem item =
        new PastItem(
            old.id(),
            Kind.RECOMMENDATION,
            given.number().isEmpty() ? old.number() : given.number(),
            "",
            given.text(),
            themes.filter(ids -> !ids.isEmpty()).orElse(old.themes()),
            false,
            PastItem.Progress.NONE,
            notes.isEmpty() ? old.notes() : notes,
            cells.source());
    if (inCase.isPresent() && old.text().isEmpty()) {
      LiveCase live = merger.review(given.review()).continuedIn().orElseThrow();
      item = item.trackedAs(new PastItem.Tracked(live, inCase.get()));
    }
    save(cells.row(), given.review(), old, item).ifPresent(changes::add);

    return item.id();
  }

  /** Saves an item, and returns whether it is new or a correction; empty if nothing changes. */
  private Optional<String> save(ImportRow row, String review, PastItem old, PastItem item) {
    if (!merger.put(review, item)) {
      return Optional.empty();
    }
    if (!old.text().isEmpty()) {
      new ReplacedValues(row, names).note(old, item);
    }
    return Optional.of(old.text().isEmpty() ? HistoryChange.NEW : HistoryChange.CORRECTED);
  }

  private Optional<HistoryChange> change(
      ImportRow row,
      String review,
      Optional<String> change,
      List<String> shown,
      List<String> toTrack) {
    if (change.isEmpty()) {
      return row.reject(HistoryChange.UNCHANGED);
    }
    PastReview after = merger.review(review);
    return Optional.of(
        new HistoryChange(
            after,
            Stream.concat(Stream.of(change.get(), after.reference()), shown.stream()).toList(),
            toTrack));
  }
}
