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
import org.candour.config.PolicyFixtures;
import org.candour.config.example.PlayedReview;
import org.candour.config.pathway.StepType;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays cases of each type of review. Wherever an outcome can have a step taken again, it takes
 * that outcome, both at once and when the open work is late. It also moves the case to a policy
 * with longer limits, before and after.
 *
 * <p>Each unfinished task must keep its first due date, and stay late if it was. The steps that
 * answer a decision or a draft are left out, because answering the next one is new work.
 */
@Tag("invariant")
@Tag("long")
@DisplayName("No deferral, send-back or policy move restarts unfinished work")
class NothingRestartsInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);
  private static final List<Integer> DAYS = List.of(1, 400);
  private static final String BUILT = "built";
  private static final Pattern LIMIT =
      Pattern.compile("(?<=within: )\\d+(?= (working day|day|week))");

  private final List<String> differences = new ArrayList<>();
  private int compared;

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
    Random random = new Random(SEED);
    for (ReviewType type : framework.caseTypes()) {
      if (policy.equals(BUILT) && !type.id().equals("local")) {
        continue;
      }
      Set<String> tried = new HashSet<>();
      RandomCases cases = new RandomCases(random, framework, type);
      PlayedReview referred = cases.refer(List.of(), Optional.empty());
      DAYS.forEach(days -> neglected(referred, days, next));
      for (Step step : type.steps()) {
        if (!waysBack(step).isEmpty() && !tried.contains(step.id())) {
          cases.finish(step.id(), played -> goBackWhereNew(played, tried, next));
        }
      }
    }

    assertThat(differences).as("seed %d", SEED).isEmpty();
    assertThat(compared).as("deadlines compared").isPositive();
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
    author.save(
        steps, "type: " + StepType.TASK, "follows: " + decision + "=go-ahead", "name: Review it");
    author.save(
        steps, "type: " + StepType.APPROVAL, "follows: " + decision, "who: independent-scrutineer");
    return author.with(
        steps + "." + decision + ".options.defer",
        Map.of("name", "Defer", "reopens", List.of(returns)));
  }

  private static List<String> waysBack(Step step) {
    return StepGraph.outcomeIds(step).stream()
        .filter(outcome -> !StepGraph.repeatedAfter(step, outcome).isEmpty())
        .toList();
  }

  private void goBackWhereNew(PlayedReview played, Set<String> tried, Framework next) {
    for (StepStatus status : played.status().steps()) {
      if (status.state() == StepStatus.State.OPEN && tried.add(status.step().id())) {
        waysBack(status.step()).forEach(outcome -> goBack(played, status.step(), outcome, next));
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
    compare("a move", later.status(), moved(later, next, later.caseFile().journal().size()), "");
    return later;
  }

  private void goBack(PlayedReview played, Step step, String outcome, Framework next) {
    for (int days : DAYS) {
      PlayedReview later = neglected(played, days, next);
      ReviewStatus before = later.status();
      int size = later.caseFile().journal().size();
      if (later.take(step, outcome).isEmpty()) {
        String change = step.id() + "=" + outcome;
        compare(change, before, later.status(), step.id());
        compare("a move, then " + change, before, moved(later, next, size), step.id());
        compare(
            change + ", then a move",
            before,
            moved(later, next, later.caseFile().journal().size()),
            step.id());
      }
    }
  }

  /** Returns the review as it would be with a move after so many of its entries. */
  private static ReviewStatus moved(PlayedReview played, Framework next, int position) {
    CaseFile file = played.caseFile();
    ReviewStatus review = played.status();
    JournalEntry last = file.journal().get(position - 1);
    List<JournalEntry> journal = new ArrayList<>(file.journal());
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(played.now()),
            played.now(),
            last.metadata().by(),
            EntryBasis.ACT,
            next.version(),
            last.metadata().calendar());
    journal.add(
        position,
        new JournalEntry(
            last.subject(),
            0,
            metadata,
            new CaseMigrationEvent.CaseMigrated(next.version(), Set.of(review.review())),
            new Verdict(true, List.of(), Map.of())));
    for (int at = position; at < journal.size(); at++) {
      JournalEntry entry = journal.get(at);
      journal.set(
          at,
          new JournalEntry(
              entry.subject(), at + 1L, entry.metadata(), entry.event(), entry.verdict()));
    }
    Framework first = file.frameworks().version(review.version()).orElseThrow();
    CaseFile moved =
        new CaseFile(
            file.subject(),
            journal,
            new FrameworkHistory(List.of(first, next)),
            file.calendar(),
            file.appointmentsAt(played.now()));
    return Engine.assess(moved, played.now(), played.now()).review(review.review()).orElseThrow();
  }

  private void compare(String change, ReviewStatus before, ReviewStatus after, String taken) {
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
