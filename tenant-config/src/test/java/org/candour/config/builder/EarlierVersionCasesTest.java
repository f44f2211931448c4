package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.RecordCopy;
import org.candour.config.Sample;
import org.candour.config.example.InMemoryJournal;
import org.candour.config.example.PlayedReview;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.casemigration.CaseMigration;
import org.candour.engine.documents.Gaps;
import org.candour.engine.dryrun.AssessmentDiffer;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Version 9 of each bundled framework dropped steps and questions that earlier cases answered. */
@Tag("sampled")
@DisplayName("A case on an earlier version of a bundled framework")
class EarlierVersionCasesTest {
  private static final PartnershipId KENT = new PartnershipId("kent");

  static Stream<Arguments> versions() {
    return Sample.partnerships().stream()
        .flatMap(partnership -> Stream.of(7, 8).map(version -> Arguments.of(partnership, version)));
  }

  /** A case at one moment. */
  private record Stored(CaseFile caseFile, Instant now) {
    static Stored of(PlayedReview played) {
      return new Stored(played.caseFile(), played.now());
    }

    Framework framework() {
      List<Framework> versions = caseFile.frameworks().versions();
      return versions.get(versions.size() - 1);
    }

    Assessment assessment() {
      return Engine.assess(caseFile, now, now);
    }

    /** Returns each entry as the history shows it. */
    List<FormattedEntry> history() {
      CaseEntryFormatter formatter =
          new CaseEntryFormatter(
              framework(),
              assessment(),
              caseFile.frameworks(),
              caseFile.journal(),
              PersonId::value);
      return caseFile.journal().stream().map(formatter::of).toList();
    }

    /** Records an event as the business unit, which must be allowed to. */
    Stored after(JournalEvent event) {
      Ruling ruling = rulingOn(event);
      assertThat(ruling).isInstanceOf(Ruling.Admitted.class);
      return new Stored(caseFile.plus(((Ruling.Admitted) ruling).entries().get(0)), now);
    }

    private Ruling rulingOn(JournalEvent event) {
      String unit = framework().businessUnitPosts().iterator().next();
      return Engine.validate(caseFile, InMemoryJournal.act(unit, now, event));
    }

    /** Puts a later bundled version into force today, and moves the case to it. */
    Stored movedTo(int version) {
      Stored offered = withVersion(version);
      return offered.after(offered.move(assessment()));
    }

    /** Returns why the case cannot move to a later bundled version yet, if it cannot. */
    List<Reason> againstMoveTo(int version) {
      Stored offered = withVersion(version);
      return offered.rulingOn(offered.move(assessment())) instanceof Ruling.Refused refused
          ? refused.reasons()
          : List.of();
    }

    private JournalEvent move(Assessment before) {
      return new CaseMigration(caseFile, before, framework()).entry();
    }

    private Stored withVersion(int version) {
      Framework own = framework();
      Framework next =
          BundledFrameworks.framework(own.partnership(), version)
              .withVersion(version, LondonTime.dayOf(now));
      CaseFile file =
          new CaseFile(
              caseFile.subject(),
              caseFile.journal(),
              new FrameworkHistory(List.of(own, next)),
              caseFile.calendar(),
              caseFile.appointments());
      return new Stored(file, now);
    }

    /** Changes the entries of a step into those that an earlier release could have stored. */
    Stored with(String step, UnaryOperator<JournalEntry> change) {
      List<JournalEntry> entries =
          caseFile.journal().stream()
              .map(entry -> isOf(step, entry) ? change.apply(entry) : entry)
              .toList();
      return new Stored(caseFile.withJournal(entries), now);
    }

    List<Gaps.Gap> gaps() {
      return Gaps.in(assessment(), caseFile.journal());
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void can_be_finished_and_loses_nothing_if_it_moves_on_the_way(
      PartnershipId partnership, int version) {
    Framework framework = BundledFrameworks.framework(partnership, version);
    Set<String> answered = new HashSet<>();
    for (ReviewType type : framework.caseTypes()) {
      Set<String> dropped = ids(type);
      dropped.removeAll(ids(BundledFrameworks.framework(partnership, 9).reviews().get(type.id())));
      if (dropped.isEmpty()) {
        continue;
      }
      List<Stored> states = new ArrayList<>();
      new RandomCases(new Random(1), framework, type)
          .finish(
              "practitioners-invited",
              played -> {
                takeRetiredSteps(played, type);
                if (!played.status().isFinished()) {
                  states.add(Stored.of(played));
                }
              });
      Sample.of(3, states).forEach(state -> assertWaitsOrMovesWhole(state, version));
      Stored last = states.get(states.size() - 1);
      assertMovesWhole(last, version);
      last.caseFile().journal().stream()
          .flatMap(EarlierVersionCasesTest::ids)
          .filter(dropped::contains)
          .forEach(answered::add);
    }
    assertThat(answered)
        .as("the dropped steps and questions that the cases answered")
        .anyMatch(id -> id.startsWith("step "))
        .anyMatch(id -> id.startsWith("question "));
  }

  /** A decision finishes under its own version, so only one in progress may delay a move. */
  private static void assertWaitsOrMovesWhole(Stored state, int version) {
    List<Reason> against = state.againstMoveTo(9);
    if (against.isEmpty()) {
      assertMovesWhole(state, version);
      return;
    }
    List<String> awaited = new ArrayList<>();
    for (ReviewStatus review : state.assessment().reviews()) {
      for (StepStatus status : review.steps()) {
        Step step = status.step();
        if (step instanceof Step.Endorsement && status.state() == StepStatus.State.OPEN) {
          awaited.add("is awaiting a response: “" + step.name() + "”.");
        } else if (step instanceof Step.Decision && status.state() == StepStatus.State.RETURNED) {
          awaited.add("“" + step.name() + "” was sent back and is awaiting a new decision.");
        }
      }
    }
    assertThat(against)
        .map(Reason::message)
        .allMatch(message -> awaited.stream().anyMatch(message::endsWith));
  }

  /** A case on version 7 changes only as it would on a move to version 8. */
  private static void assertMovesWhole(Stored state, int version) {
    Stored moved = state.movedTo(9);
    Stored expected = version == 8 ? state : state.movedTo(8);
    boolean ends = metNoThreshold(state.assessment().reviews().get(0));
    if (ends) {
      assertThat(moved.assessment().reviews().get(0).ended()).isPresent();
    }
    assertThat(moved.history()).startsWith(state.history().toArray(FormattedEntry[]::new));
    assertThat(moved.assessment().facts().values()).isEqualTo(state.assessment().facts().values());
    assertThat(moved.assessment().findings()).isEqualTo(expected.assessment().findings());
    assertThat(
            new AssessmentDiffer(
                    expected.assessment(),
                    moved.assessment(),
                    expected.caseFile().frameworks(),
                    moved.framework())
                .all())
        .filteredOn(
            difference ->
                !Set.of(
                        CaseDifference.Kind.DONE_AND_GONE,
                        CaseDifference.Kind.FORM,
                        CaseDifference.Kind.PROCEDURE)
                    .contains(difference.kind()))
        .filteredOn(difference -> !isChangeToHomicideReview(difference))
        .filteredOn(difference -> !(ends && difference.kind() == CaseDifference.Kind.GOES))
        .isEmpty();
  }

  /** Version 9 ends an MK Together review that met no threshold, unless it has gone further. */
  private static boolean metNoThreshold(ReviewStatus review) {
    return review
            .step("threshold-dispute")
            .flatMap(StepStatus::outcome)
            .equals(Optional.of("neither"))
        && Stream.of("national-panel-notice", "recommendation")
            .flatMap(id -> review.step(id).stream())
            .noneMatch(status -> status.state() == StepStatus.State.MET);
  }

  /** Version 9 gives MK Together's domestic homicide review five steps in place of one. */
  private static boolean isChangeToHomicideReview(CaseDifference difference) {
    return difference.review().equals("Rapid Review (domestic homicide)")
        && Set.of(
                "GOES Quality assured by the Home Office",
                "COMES Home Office notified of the decision",
                "COMES Review panel meeting",
                "COMES Report sent to the Home Office",
                "COMES Home Office's reply",
                "COMES Report sent to the Domestic Abuse Commissioner")
            .contains(difference.kind() + " " + difference.step());
  }

  private static void takeRetiredSteps(PlayedReview played, ReviewType type) {
    for (Step step : type.steps()) {
      List<String> outcomes = StepGraph.outcomeIds(step);
      if (step.isReplaced()
          && step.sameAs().isEmpty()
          && played.status(step.id()).state() != StepStatus.State.MET
          && played.caseFile().journal().stream().noneMatch(entry -> isOf(step.id(), entry))
          && step.guard()
              .prerequisites()
              .allMatch(way -> played.status(way.step()).state() == StepStatus.State.MET)) {
        played.take(step, outcomes.isEmpty() ? "" : outcomes.get(outcomes.size() - 1));
      }
    }
  }

  private static Set<String> ids(ReviewType type) {
    return Stream.concat(
            type.steps().stream().map(step -> "step " + step.id()),
            type.questions().map(question -> "question " + question.id()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Stream<String> ids(JournalEntry entry) {
    return Stream.concat(
        ReviewStepKey.from(entry.event()).stream().map(key -> "step " + key.step()),
        entry.event().answers().keySet().stream().map("question "::concat));
  }

  private static boolean isOf(String step, JournalEntry entry) {
    return ReviewStepKey.from(entry.event()).filter(key -> key.step().equals(step)).isPresent();
  }

  private static ReviewType kentReview() {
    return BundledFrameworks.framework(KENT, 8).reviews().get("rapid-review");
  }

  private static Stored kentCaseAt(String step) {
    ReviewType type = kentReview();
    return Stored.of(
        new RandomCases(new Random(1), BundledFrameworks.framework(KENT, 8), type)
            .reach(type.step(step).orElseThrow()));
  }

  private static JournalEntry withGap(JournalEntry entry, String gap) {
    EntryFlag flag = new EntryFlag(EntryFlag.Kind.GAP, Optional.empty(), gap);
    return RecordCopy.with(entry, "verdict", new Verdict(true, List.of(flag), Map.of()));
  }

  @Test
  void can_still_be_given_the_answer_that_an_entry_is_flagged_as_lacking() {
    PathwayQuestion question = kentReview().step("papers-sent").orElseThrow().questions().get(0);
    String id = question.field().id();
    Stored lacking =
        kentCaseAt("decision")
            .with(
                "papers-sent",
                entry -> {
                  Map<String, Value> answers = new HashMap<>(entry.event().answers());
                  answers.remove(id);
                  return RecordCopy.with(
                      entry,
                      "event",
                      RecordCopy.with((ProgressEvent.StepDone) entry.event(), "answers", answers));
                });
    Stored moved =
        lacking.with("papers-sent", entry -> withGap(entry, Gaps.without(question))).movedTo(9);
    assertThat(moved.gaps()).hasSize(1);
    JournalEvent correction =
        new CorrectionEvent.Corrected(
            moved.gaps().get(0).entry().sequence(),
            id,
            Map.of(id, new Value.YesNo(true), "why", new Value.Text("It was in the pack.")));

    assertThat(moved.after(correction).gaps()).isEmpty();
  }

  @Test
  void lists_a_step_that_a_decision_skipped_as_a_gap_and_not_also_as_a_finding() {
    Step skipped = kentReview().step("draft-report").orElseThrow();
    Stored undrafted =
        kentCaseAt("final-report")
            .with(
                skipped.id(),
                entry ->
                    RecordCopy.with(entry, "verdict", new Verdict(false, List.of(), Map.of())));
    Stored flagged =
        undrafted.with("report-sign-off", entry -> withGap(entry, Gaps.before(skipped)));

    Stored moved = flagged.movedTo(9);

    assertThat(moved.gaps()).extracting(Gaps.Gap::description).contains(Gaps.before(skipped));
    assertThat(moved.assessment().findings()).isEqualTo(flagged.assessment().findings());
    assertThat(undrafted.movedTo(9).assessment().findings())
        .hasSizeGreaterThan(flagged.assessment().findings().size());
  }
}
