package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.Sample;
import org.candour.config.builder.RandomEditor.Edit;
import org.candour.config.builder.RandomEditor.Kind;
import org.candour.config.example.PlayedReview;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.lint.UnreachableSteps;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes random edits through the editor's forms, and plays the review after each. No step is
 * accepted before one that is drawn above it, every deadline can be missed, and every review can
 * end.
 */
@Tag("sampled")
class EditorInvariantTest {
  private static final int MAX_TRIES = 4;

  static Stream<Arguments> runs() {
    int first = Integer.getInteger("candour.editor.seed", 1);
    int seeds = Integer.getInteger("candour.editor.seeds", 1);
    return Author.policies()
        // Its review types are all in the whole template.
        .filter(policy -> !policy.equals("templates/children"))
        .sorted(Comparator.reverseOrder())
        .flatMap(
            policy ->
                new Author(policy)
                    .framework().caseTypes().stream()
                        .filter(type -> !type.steps().isEmpty() && type.until().isEmpty())
                        .filter(
                            type ->
                                (policy + "/" + type.id())
                                    .matches(
                                        ".*("
                                            + System.getProperty("candour.editor.only", "")
                                            + ").*"))
                        .flatMap(
                            type ->
                                IntStream.range(first, first + seeds)
                                    .mapToObj(seed -> Arguments.of(policy, type.id(), seed))))
        .limit(Sample.size(seeds, Integer.MAX_VALUE));
  }

  @ParameterizedTest(name = "{0}, {1}, seed {2}")
  @MethodSource("runs")
  void the_engine_does_what_the_editor_shows(String resource, String type, int seed) {
    Random random = new Random((resource + type).hashCode() + 7919L * seed);
    EditablePolicy policy = new Author(resource).policy();
    List<Edit> edits = new ArrayList<>();
    List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
    Collections.shuffle(kinds.subList(1, kinds.size()), random);
    for (Kind kind : kinds) {
      ReviewType before = policy.framework().orElseThrow().pathway(type).orElseThrow();
      Optional<Edit> edit = Optional.empty();
      for (int tries = 0; tries < MAX_TRIES && edit.isEmpty(); tries++) {
        edit = new RandomEditor(random, policy, before).edit(kind, "Edit " + (edits.size() + 1));
      }
      if (edit.isPresent()) {
        edits.add(edit.get());
        policy = edit.get().result();
        try {
          check(before, edit.get(), new Random(random.nextLong()));
        } catch (AssertionError difference) {
          throw new AssertionError(
              "%s, %s, seed %d: %s after %s"
                  .formatted(
                      resource, type, seed, difference.getMessage().replaceAll("\\s+", " "), edits),
              difference);
        }
      }
    }
    assertThat(edits).hasSizeGreaterThan(3);
  }

  private static void check(ReviewType before, Edit edit, Random random) {
    Framework framework = edit.result().framework().orElseThrow();
    ReviewType review = framework.pathway(before.id()).orElseThrow();
    RandomCases cases = new RandomCases(random, framework, review);
    PathwayLayout layout = PathwayLayout.of(review);
    if (edit.kind() != Kind.MOVE) {
      checkBranchesKept(before, review);
    }
    cases.finish(
        edit.step(),
        played -> {
          checkDrawing(layout.main(), played, random);
          checkPromises(before, edit, played);
        });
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

  /** Adding or removing a step leaves the others under the same outcomes. */
  private static void checkBranchesKept(ReviewType before, ReviewType review) {
    List<Step> kept =
        before.steps().stream().filter(step -> review.step(step.id()).isPresent()).toList();
    for (Step gate : kept) {
      for (String outcome : UnreachableSteps.outcomes(gate)) {
        for (Step step : kept) {
          assertThat(UnreachableSteps.follows(review, step, gate, outcome))
              .as("%s follows %s=%s", step.id(), gate.id(), outcome)
              .isEqualTo(UnreachableSteps.follows(before, step, gate, outcome));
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
      boolean ticked =
          edit.typed().getOrDefault(PathwayStepForm.BEFORE, List.of()).contains(step.id());
      boolean followsApproved =
          edit.typed().getOrDefault("on", List.of()).stream()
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
    for (String source : edit.typed().getOrDefault(NewSourceDocument.NAME, List.of())) {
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
