package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.domain.body.Agency;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.summary.ReviewSummary;

/** Imports invented reviews and action plans, as the business unit would, and tallies each row. */
final class Imports {
  static final String WORDING = "Invented action ";

  private static final String NO_REVIEW = "No review";
  private static final List<String> REVIEW_COLUMNS =
      List.of(
          "Reference",
          "Title or pseudonym",
          "Type of review",
          "Date referred",
          "Outcome",
          "Date decided",
          "Date signed off",
          "Date published",
          "Date closed",
          "Status");
  private static final List<String> ACTION_COLUMNS =
      List.of(
          "Review",
          "Action",
          "Agency",
          "Due date",
          "Status",
          "Date completed",
          "Effect",
          "Date effect checked");

  private final World world;

  /** The imported actions, by their wording. */
  private final Map<String, TalliedAction> actions = new HashMap<>();

  private final Map<PastItem.Tracked, TalliedAction> withOwners = new LinkedHashMap<>();

  Imports(World world) {
    this.world = world;
  }

  /** Returns the types of review that decide whether to hold a full one. */
  List<ReviewType> types() {
    return world.reviewTypes().stream()
        .filter(type -> outcomes(type).anyMatch(TalliedReview::leadsToReview))
        .toList();
  }

  private static Stream<DecisionOption> outcomes(ReviewType type) {
    return ReviewOutcome.mainDecisions(type).stream().flatMap(step -> step.options().stream());
  }

  /** Imports a review with as much of its story as is in the past, and returns its reference. */
  String review(LocalDate received, boolean full) {
    Dice dice = world.dice();
    TalliedReview review = new TalliedReview(dice.pick(types()), received);
    review.outcome =
        outcomes(review.type)
            .filter(
                each ->
                    full
                        ? TalliedReview.leadsToReview(each)
                        : each.concepts().contains("no-further-action"))
            .findFirst();
    LocalDate decided = received.plusDays(dice.pick(List.of(3, 40)));
    review.closed = ifPast(decided.plusDays(full ? 300 : 0));
    if (full) {
      review.signedOff = ifPast(decided.plusDays(150));
      review.published = ifPast(decided.plusDays(250));
    }
    decide(review, decided);
    return save(world.tally().nextImport(), review);
  }

  /** Imports a referral that has had no decision, and returns its reference. */
  String undecided(LocalDate received) {
    return save(
        world.tally().nextImport(), new TalliedReview(world.dice().pick(types()), received));
  }

  /** Imports a review's row again, with its referral and decision on earlier days. */
  void backdate(String reference, int days) {
    TalliedReview review = world.tally().review(reference);
    review.received = review.received.minusDays(days);
    decide(review, review.decided.minusDays(days));
    save(reference, review);
  }

  private void decide(TalliedReview review, LocalDate day) {
    review.decided = day;
    review.limitMet = day;
    measure(review);
  }

  /** An imported review is measured against the newest version of the policy. */
  void measure(TalliedReview review) {
    review.limitedBy(
        world.read(
            request -> {
              List<Framework> versions = request.data().history().versions();
              ReviewType newest = versions.get(versions.size() - 1).reviews().get(review.type.id());
              return FirstLimit.of(
                  newest, review.received, Optional.empty(), request.data().calendar());
            }));
    review.clocks = () -> clocks(review);
  }

  /** Asks for the due dates of a review that has had its decision and nothing more. */
  private List<ClockSpan> clocks(TalliedReview review) {
    ReviewSummary decided =
        new ReviewSummary(
            "",
            "",
            "",
            ReviewSummary.Kind.IMPORTED,
            review.type.id(),
            "",
            "",
            review.received,
            review.outcome.map(
                option ->
                    new ReviewSummary.Decision(
                        option.id(),
                        "",
                        Set.copyOf(option.concepts()),
                        Optional.of(review.decided))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    return world
        .read(request -> new PastReviewSummariser(request.data()).deadlines(decided))
        .stream()
        .map(task -> task.timing().first())
        .sorted()
        .map(due -> new ClockSpan(due, Optional.empty()))
        .toList();
  }

  private String save(String reference, TalliedReview review) {
    upload(
        HistoryContents.REVIEWS,
        List.of(
            REVIEW_COLUMNS,
            List.of(
                reference,
                "Story of " + reference,
                review.type.name(),
                cell(review.received),
                review.outcome.map(DecisionOption::label).orElse(""),
                cell(review.decided),
                cell(review.signedOff),
                cell(review.published),
                cell(review.closed),
                review.closed.equals(TalliedReview.NEVER) ? "Under way" : "Finished")));
    world.tally().imported(reference, review);
    return reference;
  }

  /** Imports the plan of a past review that has been signed off. */
  void plan(String reference) {
    plan(reference, world.tally().review(reference).signedOff, true);
  }

  /** Imports a plan that names no review, or else the given case. */
  void loosePlan(Optional<String> reference) {
    plan(reference.orElse(NO_REVIEW), world.clock().today().minusDays(150), false);
  }

  /** One action was done late and checked, one is overdue, and one is not yet due. */
  private void plan(String reference, LocalDate start, boolean dated) {
    LocalDate today = world.clock().today();
    List<List<String>> table = new ArrayList<>(List.of(ACTION_COLUMNS));
    for (LocalDate due : List.of(start.plusDays(10), start.plusDays(30), today.plusDays(100))) {
      Agency agency = world.dice().pick(world.framework().policyAgencies());
      // Without a review's dates, nothing shows that an action existed before it was due or
      // imported.
      TalliedAction action =
          new TalliedAction(agency.id(), dated ? start : Collections.min(List.of(due, today)), due);
      String wording = WORDING + (actions.size() + 1);
      List<String> row = new ArrayList<>(List.of(reference, wording, agency.name(), cell(due)));
      if (table.size() == 1) {
        action.became(TalliedAction.State.DONE, due.plusDays(40));
        action.checked(due.plusDays(90), ActionPlanEvent.ImpactChecked.Result.IMPROVED);
        row.addAll(
            List.of(
                "Reported as done", cell(due.plusDays(40)), "Improved", cell(due.plusDays(90))));
      } else {
        row.addAll(List.of("In progress", "", "", ""));
      }
      table.add(row);
      actions.put(wording, action);
      world.tally().agreed(reference, wording, action);
    }
    upload(HistoryContents.ACTIONS, table);
  }

  /** Gives every open imported action to its owner, which changes no figure. */
  void track() {
    for (PastReview review : history().withOpenActions(world.manager()).orElseThrow()) {
      HistoryCommand.TrackImportedActions command =
          new HistoryCommand.TrackImportedActions(
              review.openActions().stream()
                  .map(item -> new HistoryCommand.TrackImportedActions.Selected(item.id()))
                  .toList());
      Attempts.submit(options -> history().track(world.manager(), command, options));
      for (PastItem item : find(review.reference()).items()) {
        item.tracked().ifPresent(tracked -> withOwners.put(tracked, actions.get(item.text())));
      }
    }
  }

  /** One of the actions that were given to their owners is done and signed off. */
  void completeOne() {
    PastItem.Tracked tracked = world.dice().pick(List.copyOf(withOwners.keySet()));
    withOwners.remove(tracked).became(TalliedAction.State.DONE, world.clock().today());
    world.report(world.manager(), tracked.in().reference(), tracked.action(), Progress.DONE);
    ActionCommand signOff =
        new ActionCommand.AnswerAction(tracked.action(), true, Optional.empty());
    world.execute(world.manager(), tracked.in().reference(), signOff);
  }

  /** One of them gets a later due date, which does not undo its having been overdue. */
  void postponeOne() {
    PastItem.Tracked tracked = world.dice().pick(List.copyOf(withOwners.keySet()));
    TalliedAction action = withOwners.get(tracked);
    LocalDate until = world.clock().today().plusMonths(5);
    world.execute(
        world.manager(),
        tracked.in().reference(),
        new ActionCommand.ChangeAction(
            tracked.action(), action.agency, Optional.empty(), until, Answers.TEXT));
    action.postponed(world.clock().today(), until);
  }

  void remove(String reference) {
    HistoryCommand.RemoveHistory command =
        new HistoryCommand.RemoveHistory(find(reference).id(), Optional.empty(), Answers.TEXT);
    Attempts.submit(options -> history().remove(world.manager(), command, options));
    world.tally().setAside(reference);
  }

  PastReview find(String reference) {
    return history().list(world.manager(), false, 1).orElseThrow().rows().stream()
        .map(PastReviewView::review)
        .filter(review -> review.reference().equals(reference))
        .findFirst()
        .orElseThrow();
  }

  private void upload(HistoryContents contents, List<List<String>> table) {

    List<Row> rows =
        IntStream.range(0, table.size())
            .mapToObj(
                i -> new Row(i + 1, table.get(i).stream().map(Cell::of).toList(), false, List.of()))
            .toList();
    TableFile file =
        new TableFile(
            List.of(new Sheet("Tracker", false, rows, Set.of(), false, List.of())), 0, List.of());

    ImportResult result =
        Attempts.result(
            history()
                .importer(world.manager(), contents)
                .orElseThrow()
                .confirm(file, ImportChoices.NONE));
    if (result.preview().leftOut().size() > 1) { // the headings
      throw new Attempts.Refusal(table + " was not imported: " + result.preview().leftOut());
    }
  }

  private LocalDate ifPast(LocalDate day) {
    return day.isAfter(world.clock().today()) ? TalliedReview.NEVER : day;
  }

  private static String cell(LocalDate day) {
    return day.equals(TalliedReview.NEVER) ? "" : day.toString();
  }

  private HistoryService history() {
    return world.casework().history();
  }
}
