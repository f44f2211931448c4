package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.builder.RandomEditor.Edit;
import org.candour.config.builder.RandomEditor.Kind;
import org.candour.config.example.PlayedReview;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.ParsedDraft;
import org.candour.config.pathway.StepType;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Edits a review through the editor's forms, choosing from all that they offer, and plays it after
 * each edit. No step is accepted before one that is drawn above it, every deadline can be missed,
 * every outcome can be chosen, and every review can end. {@link RandomCases} checks each act.
 *
 * <p>It also fails if:
 *
 * <ul>
 *   <li>a type of step is offered, but cannot be saved as its form opens
 *   <li>an edit changes the order or the branch of another step
 *   <li>an outcome cannot be chosen, or a decision that goes back stays closed or loses its
 *       deadline
 *   <li>a review ends without the work that it decided on, unless the checker names that gap
 *   <li>a version of a document is approved, or published, before every sign-off has agreed it
 * </ul>
 *
 * <p>It tries every type of step at every place in the blank review and of short pathways. In a
 * long pathway, each seed tries one type at each place.
 */
@Tag("long")
class EditorInvariantTest {
  private static final String BLANK = "blank";
  private static final int MAX_TRIES = 4;

  private final List<Edit> edits = new ArrayList<>();
  private Random random = new Random(0);
  private EditablePolicy policy;
  private String type = BLANK;

  static Stream<Arguments> runs() {
    int first = Integer.getInteger("candour.editor.seed", 1);
    int seeds = Integer.getInteger("candour.editor.seeds", 1);
    String only = ".*(" + System.getProperty("candour.editor.only", "") + ").*";
    Stream<String> bundled =
        Author.policies()
            // Its review types are all in the whole template.
            .filter(policy -> !policy.equals("templates/children"))
            .flatMap(
                policy ->
                    new Author(policy)
                        .framework().caseTypes().stream()
                            .filter(type -> !type.steps().isEmpty() && type.until().isEmpty())
                            .map(type -> policy + "/" + type.id()));
    return Stream.concat(Stream.of(BLANK), bundled)
        .filter(review -> review.matches(only))
        .flatMap(
            review ->
                IntStream.range(first, first + seeds).mapToObj(seed -> Arguments.of(review, seed)));
  }

  private void start(String review, int seed) {
    random = new Random(review.hashCode() + 7919L * seed);
    type = review.substring(review.lastIndexOf('/') + 1);
    if (!review.equals(BLANK)) {
      policy = new Author(review.substring(0, review.lastIndexOf('/'))).policy();
      return;
    }
    policy = Author.ofTemplate().withBlankReview("Blank").policy();
    for (StepType step : StepType.values()) {
      List<PathwayLayout.Position> offered =
          editor().positions().stream().filter(plus -> editor().offers(plus, step)).toList();
      assertThat(offered).as("places for %s after %s", step, edits).isNotEmpty();
      keep(editor().add(offered.get(random.nextInt(offered.size())), step).orElseThrow());
    }
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  void the_engine_does_what_the_editor_shows(String review, int seed) {
    start(review, seed);
    List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
    kinds.addAll(Collections.nCopies(3, Kind.OUTCOME));
    kinds.addAll(Collections.nCopies(2, Kind.ADD));
    Collections.shuffle(kinds, random);
    int built = edits.size();
    for (Kind kind : kinds) {
      Stream.generate(() -> editor().edit(kind))
          .limit(MAX_TRIES)
          .flatMap(Optional::stream)
          .findFirst()
          .ifPresent(this::keep);
    }
    assertThat(edits).hasSizeGreaterThan(built + 2);
  }

  /** A long bundled pathway gets one type at each place for each seed, and is not played. */
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("runs")
  void a_type_that_is_offered_works_with_nothing_more_to_set(String review, int seed) {
    start(review, seed);
    List<StepType> types = new ArrayList<>(List.of(StepType.values()));
    Collections.rotate(types, seed);
    List<Executable> places = new ArrayList<>();
    boolean inFull = review.equals(BLANK) || editor().positions().size() < 5;
    for (PathwayLayout.Position plus : editor().positions()) {
      Collections.rotate(types, 3);
      types.stream()
          .filter(step -> editor().offers(plus, step))
          .limit(inFull ? types.size() : 1)
          .forEach(
              step ->
                  places.add(
                      () ->
                          editor().add(plus, step).filter(edit -> inFull).ifPresent(this::check)));
    }
    assertThat(places).isNotEmpty();
    assertAll(places);
  }

  private RandomEditor editor() {
    return new RandomEditor(random, policy, type, "Note sent " + (edits.size() + 1));
  }

  private void keep(Edit edit) {
    check(edit);
    edits.add(edit);
    policy = edit.result();
  }

  private void check(Edit edit) {
    try {
      check(policy.framework().orElseThrow().pathway(type).orElseThrow(), edit);
    } catch (AssertionError difference) {
      throw new AssertionError(
          "%s at %s, after %s"
              .formatted(difference.getMessage().replaceAll("\\s+", " "), edit, edits),
          difference);
    }
  }

  private void check(ReviewType before, Edit edit) {
    ParsedDraft read = ParsedDraft.of(edit.result().yaml(), UploadContext.unknown());
    assertThat(read.frameworkErrors()).isEmpty();
    Framework framework = read.framework().orElseThrow();
    ReviewType review = framework.pathway(type).orElseThrow();
    RandomCases cases = new RandomCases(random, framework, review);
    PathwayLayout layout = PathwayLayout.of(review);
    checkOrderKept(before, review, edit.kind());
    review.steps().stream()
        .filter(step -> before.step(step.id()).isEmpty())
        .forEach(
            step ->
                assertThat(step.taskName()).isEqualTo(step.labels().task().orElse(step.name())));
    if (edit.kind() != Kind.MOVE && edit.kind() != Kind.OUTCOME) {
      checkBranchesKept(before, review);
    }
    cases.finish(
        edit.step(),
        played -> {
          checkDrawing(layout.main(), played, random);
          checkPromises(before, edit, played);
        });
    review.step(edit.step()).ifPresent(step -> checkOutcomes(step, edit, cases));
    checkDeadlines(edit, cases);
    List<String> order = layout.steps().stream().map(Step::id).toList();
    for (String step : order) {
      assertThat(
              order.subList(0, order.indexOf(step)).stream()
                  .filter(above -> review.precedes(step, above) && !review.precedes(above, step)))
          .as("drawn above %s, but waiting for it", step)
          .isEmpty();
    }
  }

  /** The other steps stay in order in the text and, unless one was moved, in the pathway. */
  private static void checkOrderKept(ReviewType before, ReviewType review, Kind kind) {
    List<String> kept =
        before.steps().stream().map(Step::id).filter(review.byId()::containsKey).toList();
    assertThat(review.steps().stream().map(Step::id).filter(kept::contains).toList())
        .isEqualTo(kept);
    for (String first : kind == Kind.MOVE ? List.<String>of() : kept) {
      assertThat(review.from(first))
          .as("the steps from %s", first)
          .containsAll(before.from(first).stream().filter(kept::contains).toList());
    }
  }

  /** Each outcome that was just written does what its page said, and can be chosen. */
  private static void checkOutcomes(Step step, Edit edit, RandomCases cases) {
    String row = edit.typed().text(RandomEditor.ROW);
    for (Option outcome : StepGraph.outcomes(step)) {
      if (!row.isEmpty() && edit.typed().text(row + ".name").equals(outcome.label())) {
        Outcomes.Next next =
            Outcomes.Next.withField(edit.typed().text(row + ".next")).orElseThrow();
        List<String> opened =
            cases.openings(step, outcome.id()).map(EditorInvariantTest::startValue).toList();
        boolean asPromised =
            switch (next) {
              case BACK -> step.goesBack(outcome.id());
              case START -> opened.contains(edit.typed().text(row + ".start"));
              case GO_ON, END -> !step.goesBack(outcome.id());
            };
        assertThat(asPromised).as("%s is %s", outcome.id(), next).isTrue();
        cases.choose(step, outcome.id());
      } else if (edit.kind() == Kind.ADD && !(step instanceof Step.Obligation)) {
        cases.choose(step, outcome.id());
      }
    }
  }

  /** Returns the form's value for the type that a task opens, and any outcome it is decided as. */
  private static String startValue(Step opening) {
    return opening.opens().orElseThrow() + opening.decidedAs().map(as -> "=" + as).orElse("");
  }

  /** Adding or removing a step leaves the others under the same outcomes. */
  private static void checkBranchesKept(ReviewType before, ReviewType review) {
    List<Step> kept =
        before.steps().stream().filter(step -> review.step(step.id()).isPresent()).toList();
    for (Step gate : kept) {
      for (String outcome : StepGraph.outcomeIds(gate)) {
        for (Step step : kept) {
          assertThat(StepGraph.follows(review, step, gate, outcome))
              .as("%s follows %s=%s", step.id(), gate.id(), outcome)
              .isEqualTo(StepGraph.follows(before, step, gate, outcome));
        }
      }
    }
  }

  private static void checkDrawing(PathwayLayout.Lane lane, PlayedReview played, Random random) {
    for (PathwayLayout.Row row : lane.rows()) {
      if (row instanceof PathwayLayout.Tier tier) {
        for (Step step : tier.steps()) {
          List<After> above =
              tier.stated().contains(step.id())
                  ? StepGraph.neededLinks(step).toList()
                  : tier.implied();
          above.forEach(link -> checkWaits(step, link.step(), played, random.nextInt(20) == 0));
        }
      } else {
        PathwayLayout.Fork fork = (PathwayLayout.Fork) row;
        for (PathwayLayout.Branch branch : fork.branches()) {
          branch.lane().steps().forEach(step -> checkWaits(step, fork.step().id(), played, false));
          checkDrawing(branch.lane(), played, random);
        }
      }
    }
  }

  /** The steps that the form said would wait for a new one do so. */
  private static void checkPromises(ReviewType before, Edit edit, PlayedReview played) {
    ReviewType review = played.status().type();
    for (Step step : review.steps()) {
      boolean ticked = edit.typed().all(PathwayStepForm.BEFORE).contains(step.id());
      boolean followsApproved =
          edit.typed().all("on").stream()
              .filter(decision -> edit.kind() == Kind.ADD)
              .anyMatch(
                  decision ->
                      reliesOn(before, step.id(), decision, played)
                          && !review.precedes(step.id(), edit.step())
                          && !(step instanceof Step.Endorsement other
                              && other.of().equals(decision)));
      if (ticked || followsApproved) {
        checkWaits(step, edit.step(), played, false);
      }
    }
  }

  /** Whether a step needs a decision, or has no other alternative that is complete. */
  private static boolean reliesOn(
      ReviewType review, String id, String decision, PlayedReview played) {
    if (!review.precedes(decision, id)) {
      return false;
    }
    Step step = review.step(id).orElseThrow();
    Predicate<After> leadsBack =
        link -> link.step().equals(decision) || reliesOn(review, link.step(), decision, played);
    Predicate<After> met = link -> played.status(link.step()).state() == StepStatus.State.MET;
    List<After> taken = step.guard().either().stream().filter(met).toList();
    return StepGraph.neededLinks(step).filter(met).anyMatch(leadsBack)
        || (!taken.isEmpty() && taken.stream().allMatch(leadsBack));
  }

  /** Tries a step that is offered too soon or, as a spot check, one that is not offered. */
  private static void checkWaits(
      Step step, String earlier, PlayedReview played, boolean spotCheck) {
    StepStatus first = played.status(earlier);
    if (first.isDone() || isExempt(step, first)) {
      return;
    }
    StepStatus.State state = played.status(step.id()).state();
    String outcome = StepGraph.outcomes(step).stream().map(Option::id).findFirst().orElse("");
    boolean tried =
        state == StepStatus.State.OPEN || (spotCheck && state == StepStatus.State.WAITS);
    boolean accepted =
        (step instanceof Step.Obligation duty && duty.byReferral())
            || (tried && played.accepts(step, outcome));
    assertThat(accepted).as("%s is accepted before %s", step.id(), earlier).isFalse();
  }

  private static boolean isExempt(Step step, StepStatus earlier) {
    // Its card says that it is not a task.
    return earlier.step().doneWith().isPresent()
        // A family can be given a contact at any time. The step is completed only in its turn.
        || step.items().fills(StepItems.Makes.FAMILY_CONTACT)
        // A return that is still owed after its decision holds nothing up.
        || earlier.owedAfterDecision()
        // It has been done, and is owed again until the last action closes.
        || earlier.met().isPresent()
        // Each agency goes on as soon as it has answered.
        || (!step.guard().answered().isEmpty() && !earlier.byAgency().isEmpty());
  }

  private static void checkDeadlines(Edit edit, RandomCases cases) {
    for (String source : edit.typed().all(NewSourceDocument.NAME)) {
      assertThat(
              cases.review().step(edit.step()).orElseThrow().limits().stream()
                  .map(limit -> limit.rule().cites().displayText()))
          .contains(source);
    }
    for (Step step : cases.review().steps()) {
      for (TimeLimit limit : step.limits()) {
        if (limit.rule().cites().displayText().startsWith("Source of ")) {
          cases.miss(step, limit);
        }
      }
    }
  }
}
