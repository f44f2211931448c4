package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.config.PolicyFixtures;
import org.candour.config.example.PlayedReview;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.summary.CaseSummariser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays cases of each type of review. Wherever an outcome can have a step taken again, it takes
 * that outcome, both at once and when the open work is late. It also moves the case to a policy
 * with longer limits, before and after. It replaces each review, and hands over wherever it can.
 *
 * <p>Wherever agencies have been asked, it also moves the case to a policy that has a new task
 * before their returns, and then does that task. Each request must stay open, with the same date.
 *
 * <p>Each unfinished task must keep its first due date, and stay late if it was. The steps that
 * answer a decision or a draft are left out, because answering the next one is new work. Every
 * missed deadline must still be on record and in the figures, and every return must still be shown.
 */
@Tag("invariant")
@Tag("long")
@DisplayName(
    "No deferral, send-back, replacement, handover or move restarts work or hides a return")
class NothingRestartsInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);
  private static final List<Integer> DAYS = List.of(1, 400);
  private static final String BUILT = "built";
  private static final String NEXT = "review-9";
  private static final Pattern LIMIT =
      Pattern.compile("(?<=within: )\\d+(?= (working day|day|week))");

  private final List<String> differences = new ArrayList<>();
  private int compared;
  private int returnsCompared;
  private int handovers;
  private int requestsCompared;
  private Optional<Framework> withNewTasks = Optional.empty();

  static Stream<String> policies() {
    return Stream.concat(
        Author.policies().filter(id -> !id.equals("templates/children")), Stream.of(BUILT));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void in_any_review(String policy) {
    Author author = policy.equals(BUILT) ? built() : new Author(policy);
    Framework framework = author.framework();
    String longer =
        LIMIT
            .matcher(author.policy().yaml())
            .replaceAll(limit -> Integer.toString(Integer.parseInt(limit.group()) * 2));
    Framework next =
        PolicyFixtures.parse(longer).withVersion(framework.version() + 1, framework.inForceFrom());
    withNewTasks =
        Optional.of(
            PolicyFixtures.parse(withTaskBeforeReturns(longer, framework))
                .withVersion(next.version(), next.inForceFrom()));
    Random random = new Random(SEED);
    for (ReviewType type : framework.caseTypes()) {
      if (policy.equals(BUILT) && !type.id().equals("local")) {
        continue;
      }
      Set<String> tried = new HashSet<>();
      RandomCases cases = new RandomCases(random, framework, type);
      PlayedReview referred = cases.refer(List.of(), Optional.empty());
      DAYS.forEach(days -> replace(neglected(referred, days, next)));
      for (Step step : type.steps()) {
        if ((!waysBack(step).isEmpty() || step.opens().isPresent()) && !tried.contains(step.id())) {
          cases.finish(step.id(), played -> changeWhereNew(played, tried, next));
        }
      }
    }

    assertThat(differences).as("seed %d", SEED).isEmpty();
    assertThat(compared).as("deadlines compared").isPositive();
    assertThat(requestsCompared).as("requests compared").isPositive();
    if (policy.equals(BUILT)) {
      assertThat(List.of(returnsCompared, handovers)).doesNotContain(0);
    }
  }

  /** Builds a review whose deferral reopens its returns, as earlier releases allowed. */
  private static Author built() {
    Author author = Author.ofTemplate().withBlankReview("Local");
    String steps = "reviews.local.steps";
    String returns =
        author.save(
            steps, "type: " + StepType.ASK_AGENCIES, "follows: ", "deadline: within", "within: 15");
    String decision =
        author.save(
            steps, "type: " + StepType.DECISION, "follows: " + returns, "who: business-manager");
    author.save(steps + "." + returns, "needed-until: " + decision);
    author.save(
        steps, "type: " + StepType.TASK, "follows: " + decision + "=go-ahead", "name: Review it");
    author.save(
        steps, "type: " + StepType.APPROVAL, "follows: " + decision, "who: independent-scrutineer");
    author.save(
        steps + "." + decision + ".options",
        "option.stop.next: start",
        "option.stop.start: rapid-review");
    return author.with(
        steps + "." + decision + ".options.defer",
        Map.of("name", "Defer", "reopens", List.of(returns)));
  }

  private static String withTaskBeforeReturns(String text, Framework framework) {
    Author author = Author.ofTemplate().withText(text);
    for (ReviewType type : framework.caseTypes()) {
      PolicyPath steps = PolicyPath.of(PathwayGraph.stepsPath(type));
      for (Step step : type.steps()) {
        if (type.asksForReturn(step) && !step.isReplaced() && step.recurrence().isEmpty()) {
          String task = "before-" + step.id();
          List<Object> after =
              new ArrayList<>(author.policy().at(steps.child(step.id())).items("after"));
          after.add(task);
          author
              .with(
                  steps.child(task).text(),
                  Map.of(
                      "duty",
                      "Checked " + step.id(),
                      "who",
                      framework.businessUnitPosts().stream().sorted().findFirst().orElseThrow(),
                      "rule",
                      step.rule().id().value(),
                      "set by case",
                      "None is set."))
              .with(steps.child(step.id()).child("after").text(), after);
        }
      }
    }
    return author.policy().yaml();
  }

  /** Moves a case whose agencies have been asked, and then does the tasks that the move added. */
  private void moveRequests(PlayedReview played) {
    Framework next = withNewTasks.orElseThrow();
    ReviewStatus review = played.status();
    FrameworkHistory both =
        new FrameworkHistory(List.of(played.caseFile().frameworkOf(review).orElseThrow(), next));
    int end = played.caseFile().journal().size();
    JournalEvent move =
        new CaseMigrationEvent.CaseMigrated(next.version(), Set.of(review.review()), true);
    for (StepStatus was : review.steps()) {
      String task = "before-" + was.step().id();
      List<StepDeadline> sent =
          was.due().stream()
              .filter(due -> due.isOpen() && due.basis().requested().isPresent())
              .toList();
      if (sent.isEmpty() || next.pathway(review.type().id()).orElseThrow().step(task).isEmpty()) {
        continue;
      }
      JournalEvent done =
          new ProgressEvent.StepDone(
              review.review(), task, Optional.empty(), Optional.empty(), Map.of());
      for (Snapshot after :
          List.of(with(played, both, end, move), with(played, both, end, move, done))) {
        requestsCompared++;
        StepStatus is = after.review().step(was.step().id()).orElseThrow();
        if (is.state() != was.state() || !dates(is.due()).containsAll(dates(sent))) {
          differences.add(
              "%s, a move: the request %s was %s, and is %s %s"
                  .formatted(
                      review.type().id(),
                      was.step().id(),
                      dates(sent),
                      is.state(),
                      dates(is.due())));
        }
      }
    }
  }

  private static List<List<Object>> dates(List<StepDeadline> deadlines) {
    return deadlines.stream()
        .map(
            due ->
                List.<Object>of(
                    due.agency(),
                    due.basis().requested(),
                    due.day(),
                    due.extendedFrom(),
                    due.state()))
        .toList();
  }

  private static List<String> waysBack(Step step) {
    return StepGraph.outcomeIds(step).stream()
        .filter(outcome -> !StepGraph.repeatedAfter(step, outcome).isEmpty())
        .toList();
  }

  private void changeWhereNew(PlayedReview played, Set<String> tried, Framework next) {
    for (StepStatus status : played.status().steps()) {
      if (status.state() == StepStatus.State.OPEN && tried.add(status.step().id())) {
        waysBack(status.step()).forEach(outcome -> goBack(played, status.step(), outcome, next));
        if (status.step().opens().isPresent()) {
          DAYS.forEach(days -> handOver(neglected(played, days, next), status.step(), next));
        }
      }
      if (status.state() == StepStatus.State.OPEN
          && status.step().owner() instanceof Owner.ByAgency
          && tried.add(status.step().id() + " late")) {
        answerLate(neglected(played, DAYS.get(1), next), status.step(), next);
      }
    }
  }

  /** Returns a copy in which the open work was given dates and left, having tried a move on it. */
  private PlayedReview neglected(PlayedReview played, int days, Framework next) {
    PlayedReview later = played.copy();
    for (StepStatus open : played.status().steps()) {
      if (open.state() == StepStatus.State.OPEN) {
        later.request(open.step());
        open.step().limits().forEach(limit -> later.setDatesFor(open.step(), limit));
      }
    }
    later.waitDays(days);
    moveRequests(later);
    compare("a move", state(later), moved(later, next, later.caseFile().journal().size()), "");
    return later;
  }

  private void goBack(PlayedReview played, Step step, String outcome, Framework next) {
    for (int days : DAYS) {
      PlayedReview later = neglected(played, days, next);
      Snapshot before = state(later);
      int size = later.caseFile().journal().size();
      if (later.take(step, outcome).isEmpty()) {
        String change = step.id() + "=" + outcome;
        compare(change, before, state(later), step.id());
        replace(later);
        compare("a move, then " + change, before, moved(later, next, size), step.id());
        compare(
            change + ", then a move",
            before,
            moved(later, next, later.caseFile().journal().size()),
            step.id());
      }
    }
  }

  /** Sends a return late, and then replaces the review or goes back wherever it can. */
  private void answerLate(PlayedReview played, Step returns, Framework next) {
    played.take(returns, StepGraph.outcomeIds(returns).stream().findFirst().orElse(""));
    replace(played);
    for (StepStatus status : played.status().steps()) {
      if (status.state() == StepStatus.State.OPEN) {
        waysBack(status.step()).forEach(outcome -> goBack(played, status.step(), outcome, next));
      }
    }
  }

  /** Replaces a review with another that asks no agency, so that it takes over no return. */
  private void replace(PlayedReview played) {
    ReviewStatus review = played.status();
    Snapshot replaced =
        with(
            played,
            played.caseFile().frameworks(),
            played.caseFile().journal().size(),
            new ReviewEvent.ReviewOpened(NEXT, review.type().id(), review.agency(), Map.of()),
            new ReviewEvent.ReviewEndedEarly(review.review(), Optional.of(NEXT), Map.of()));
    compareRecord("a replacement", state(played), replaced);
  }

  /**
   * Opens the next review with its own referral and, if the policy allows, already decided. Each is
   * also tried with a move before it and after it.
   */
  private void handOver(PlayedReview played, Step duty, Framework next) {
    ReviewStatus review = played.status();
    FrameworkHistory both =
        new FrameworkHistory(List.of(played.caseFile().frameworkOf(review).orElseThrow(), next));
    int end = played.caseFile().journal().size();
    JournalEvent opened =
        new ReviewEvent.ReviewOpened(NEXT, duty.opens().orElseThrow(), review.agency(), Map.of());
    List<List<JournalEvent>> openings = new ArrayList<>(List.of(List.of(opened)));
    if (duty.decidedAs().isPresent()) {
      openings.add(
          List.of(
              opened, new ReviewEvent.ReviewContinued(NEXT, review.review(), duty.decidedAs())));
    }
    JournalEvent move =
        new CaseMigrationEvent.CaseMigrated(next.version(), Set.of(review.review()), true);
    List<Snapshot> results = new ArrayList<>();
    for (List<JournalEvent> opening : openings) {
      results.add(
          with(played, played.caseFile().frameworks(), end, opening.toArray(JournalEvent[]::new)));
      for (int position : List.of(0, opening.size())) {
        List<JournalEvent> events = new ArrayList<>(opening);
        events.add(position, move);
        results.add(with(played, both, end, events.toArray(JournalEvent[]::new)));
      }
    }
    for (Snapshot after : results) {
      handovers++;
      assertThat(after.review().step(duty.id()).orElseThrow().isDone()).isTrue();
      compare("a handover", state(played), after, "");
    }
  }

  /** A case at one moment, and the review that is being played. */
  private record Snapshot(CaseFile file, Assessment assessment, ReviewStatus review) {
    static Snapshot of(CaseFile file, PlayedReview played) {
      Assessment assessment = Engine.assess(file, played.now(), played.now());
      return new Snapshot(
          file, assessment, assessment.review(played.status().review()).orElseThrow());
    }

    /** Returns the deadlines that have passed without being met in time. */
    List<StepDeadline> late() {
      Stream<StepDeadline> ofSteps =
          Stream.concat(review.steps().stream(), review.retired().stream())
              .flatMap(StepStatus::occurrences)
              .flatMap(step -> step.due().stream());
      return Stream.concat(ofSteps, review.lateWork().stream())
          .filter(due -> due.wasLate() || due.state() == StepDeadline.State.OVERDUE)
          .toList();
    }

    boolean isCountedLate() {
      return new CaseSummariser(file, assessment)
          .summarise("case", List.of()).reviews().stream()
              .flatMap(summary -> summary.conduct().stream())
              .map(figures -> figures.asAt(LondonTime.dayOf(assessment.about())))
              .anyMatch(
                  figures -> figures.count(Concern.LATE) + figures.count(Concern.OVERDUE) > 0);
    }

    /** Returns the sequence numbers of the returns that the Returns tab can show. */
    List<Long> returns() {
      CaseReturns returns = new CaseReturns(view(), List.of());
      Stream<ReceivedReturn> current =
          AgencyReturn.in(assessment).stream().flatMap(sent -> returns.read(sent).stream());
      return Stream.concat(current, returns.earlier(review).stream())
          .map(sent -> sent.entry().sequence())
          .toList();
    }

    private CaseView view() {
      Framework framework = file.frameworkOf(review).orElseThrow();
      TenantUser user = new TenantUser(framework.partnership(), new PersonId("manager"));
      return new CaseView(
          new Caller(user, "Manager", List.of(), Set.of(), true, false, framework),
          "case",
          "",
          "",
          framework,
          file.frameworks(),
          assessment,
          file.journal(),
          List.of(),
          Map.of(),
          List.of(),
          Family.of(file.journal(), assessment.knownAt()).withFacts(assessment.facts(), framework),
          new CaseView.Restrictions(
              List.of(), List.of(), Set.of(), List.of(), Set.of(), PlanProposals.UsedNumbers.NONE),
          new CaseView.Permissions(
              List.of(),
              List.of(),
              Set.of(),
              new CaseView.AccessManagement(false, 0),
              List.of(),
              List.of()),
          "");
    }
  }

  private static Snapshot state(PlayedReview played) {
    return Snapshot.of(played.caseFile(), played);
  }

  /** Returns the case as it would be with a move after so many of its entries. */
  private static Snapshot moved(PlayedReview played, Framework next, int position) {
    ReviewStatus review = played.status();
    Framework first = played.caseFile().frameworkOf(review).orElseThrow();
    return with(
        played,
        new FrameworkHistory(List.of(first, next)),
        position,
        new CaseMigrationEvent.CaseMigrated(next.version(), Set.of(review.review()), true));
  }

  /** Returns the case as it would be with these events after so many of its entries. */
  private static Snapshot with(
      PlayedReview played, FrameworkHistory frameworks, int position, JournalEvent... events) {
    CaseFile file = played.caseFile();
    JournalEntry last = file.journal().get(position - 1);
    List<JournalEntry> journal = new ArrayList<>(file.journal());
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(played.now()),
            played.now(),
            last.metadata().by(),
            EntryBasis.ACT,
            frameworks.versions().stream().mapToInt(Framework::version).max().orElseThrow(),
            last.metadata().calendar());
    Verdict accepted = new Verdict(true, List.of(), Map.of());
    journal.addAll(
        position,
        Stream.of(events)
            .map(event -> new JournalEntry(last.subject(), 0, metadata, event, accepted))
            .toList());
    for (int at = position; at < journal.size(); at++) {
      JournalEntry entry = journal.get(at);
      journal.set(
          at,
          new JournalEntry(
              entry.subject(), at + 1L, entry.metadata(), entry.event(), entry.verdict()));
    }
    return Snapshot.of(
        new CaseFile(
            file.subject(),
            journal,
            frameworks,
            file.calendar(),
            file.appointmentsAt(played.now())),
        played);
  }

  private void compare(String change, Snapshot before, Snapshot after, String taken) {
    compareDates(change, before.review(), after.review(), taken);
    compareRecord(change, before, after);
  }

  /** Checks that no lateness was cleared, and no return hidden. */
  private void compareRecord(String change, Snapshot before, Snapshot after) {
    String where = before.review().type().id() + ", " + change + ": ";
    List<StepDeadline> late =
        before.late().stream().filter(due -> isOneOff(before.review(), due)).toList();
    List<StepDeadline> stillLate = after.late();
    for (StepDeadline was : late) {
      if (stillLate.stream().noneMatch(is -> is.covers(was))) {
        differences.add(where + was.step() + " is no longer " + was.state());
      }
    }
    if (!late.isEmpty() && !after.isCountedLate()) {
      differences.add(where + "the figures have nothing late");
    }
    List<Long> sent = before.returns();
    returnsCompared += sent.size();
    if (!after.returns().containsAll(sent)) {
      differences.add(where + "a return is hidden");
    }
  }

  /** Each round of a recurring duty, and each action, has a date of its own. */
  private static boolean isOneOff(ReviewStatus review, StepDeadline due) {
    return review.type().step(due.step()).stream()
        .allMatch(step -> step.recurrence().isEmpty() && !step.items().reportsOnActions());
  }

  private void compareDates(String change, ReviewStatus before, ReviewStatus after, String taken) {
    for (StepStatus was : before.steps()) {
      Step step = was.step();
      boolean answers = step instanceof Step.Endorsement || step.signsOffDocument();
      if ((answers && !taken.isEmpty()) || step.recurrence().isPresent()) {
        continue;
      }
      StepStatus now = after.step(step.id()).orElseThrow();
      for (StepDeadline due : was.due()) {
        if (due.isOpen() && due.dueBefore().isPresent()) {
          compared++;
          if (!isKept(due, now)) {
            differences.add(
                "%s, %s: %s was %s %s, and is %s %s"
                    .formatted(
                        before.type().id(),
                        change,
                        step.id(),
                        due.state(),
                        due.firstDay(),
                        now.state(),
                        now.due().stream().map(is -> is.state() + " " + is.firstDay()).toList()));
          }
        }
      }
    }
  }

  private static boolean isKept(StepDeadline was, StepStatus now) {
    boolean late = was.state() == StepDeadline.State.OVERDUE;
    Set<StepDeadline.State> lateStates =
        Set.of(StepDeadline.State.OVERDUE, StepDeadline.State.MISSED, StepDeadline.State.MET_LATE);
    return (!late && now.state() == StepStatus.State.NOT_ASKED)
        || now.due().stream()
            .anyMatch(
                is ->
                    is.agency().equals(was.agency())
                        && is.firstDay().equals(was.firstDay())
                        && (!late || lateStates.contains(is.state())));
  }
}
