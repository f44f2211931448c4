package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.Sample;
import org.candour.config.example.PlayedReview;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.DraftComparison;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.dryrun.CaseTrialResult;
import org.candour.engine.dryrun.VersionTrial;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes each of the {@link BuilderEdits} and checks three properties.
 *
 * <ol>
 *   <li>An edit to one type of review leaves the forms, steps and dates of the others as they were.
 *       An edit to a panel names each type that uses it.
 *   <li>Every changed form, step, date, panel or quorum is in the approver's list, and in the check
 *       of a live case that it affects.
 *   <li>That check names a case that could no longer reach a quorum, and refuses nothing.
 * </ol>
 */
@Tag("invariant")
@Tag("sampled")
@DisplayName("A policy edit changes only what it says")
class EditScopeInvariantTest {
  private static final Framework BEFORE = BuilderEdits.base().framework().orElseThrow();
  private static final Map<String, PlayedReview> LIVE = new HashMap<>();

  /** Returns the edits that the editor allows, each with its result. */
  static Stream<Arguments> edits() {
    return Stream.of(
            List.of(
                BuilderEdits.asking(Meaning.SUBJECT_DEATH),
                BuilderEdits.removing("was-there-an-alarm"),
                BuilderEdits.reordering(),
                BuilderEdits.panel("quorum: majority")),
            Sample.of(2, BuilderEdits.meanings()),
            Sample.of(2, BuilderEdits.questions()),
            Sample.of(4, BuilderEdits.steps()),
            Sample.of(2, BuilderEdits.panels()))
        .flatMap(List::stream)
        .flatMap(
            edit ->
                edit
                    .result()
                    .apply(BuilderEdits.base())
                    .map(result -> Arguments.of(edit, result))
                    .stream());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("edits")
  void in_any_edit(BuilderEdits.Edit edit, EditablePolicy result) {
    DraftComparison comparison =
        DraftComparison.of(BuilderEdits.base().yaml(), result.yaml()).orElseThrow();
    Framework after = result.framework().orElseThrow();
    List<ChangeLine> lines = comparison.lines(Optional.empty());
    String type = edit.type().isEmpty() ? BuilderEdits.LOCAL : edit.type();

    assertAll(
        () -> checkOtherTypes(edit, after, lines),
        () -> checkListed(type, after, lines),
        () -> checkLiveCase(type, after));
  }

  private static void checkOtherTypes(
      BuilderEdits.Edit edit, Framework after, List<ChangeLine> lines) {
    for (ReviewType type : BEFORE.caseTypes()) {
      if (edit.type().isEmpty()) {
        boolean uses =
            type.steps().stream()
                .anyMatch(step -> step.owner().bodyId().equals(Optional.of(BuilderEdits.PANEL)));
        lines.stream()
            .filter(line -> uses)
            .forEach(line -> assertThat(line.types()).as(line.text()).contains(type.name()));
      } else if (!type.id().equals(edit.type())) {
        ReviewType now = after.pathway(type.id()).orElseThrow();
        assertThat(now.steps().equals(type.steps()) && now.referral().equals(type.referral()))
            .as("the steps and referral of %s are the same", type.id())
            .isTrue();
        Map<String, List<String>> was = forms(BEFORE, type);
        List<String> named = lines.stream().flatMap(line -> line.types().stream()).toList();
        forms(after, now)
            .forEach(
                (form, fields) -> {
                  // The case details are shared, so a change to them may instead name the types.
                  if (!(form.equals("case details") && named.contains(type.name()))) {
                    assertThat(fields).as("%s in %s", form, type.id()).isEqualTo(was.get(form));
                  }
                });
      }
    }
  }

  /** Returns the labels on the forms that are made from the whole policy's case details. */
  private static Map<String, List<String>> forms(Framework framework, ReviewType type) {
    Set<String> foreign = FactUse.foreignTo(List.of(type), framework);
    return Map.of(
        "the subject's details",
            labels(FamilyFields.ofSubject(framework, List.of(type), Facts.none()).stream()),
        "a further subject", labels(new SubjectFields(framework).askedAtReferral(type).stream()),
        "case details",
            labels(
                framework.facts().values().stream().filter(fact -> !foreign.contains(fact.id()))));
  }

  private static List<String> labels(Stream<Field> fields) {
    return fields.map(Field::label).toList();
  }

  private static void checkListed(String type, Framework after, List<ChangeLine> lines) {
    ReviewType was = BEFORE.pathway(type).orElseThrow();
    ReviewType is = after.pathway(type).orElseThrow();
    String list = lines.stream().map(ChangeLine::text).collect(Collectors.joining("\n"));
    Constitution panel = Objects.requireNonNull(after.bodies().get(BuilderEdits.PANEL));
    if (!panel.equals(BEFORE.bodies().get(BuilderEdits.PANEL))) {
      assertThat(list).contains(panel.body().name());
      return;
    }
    if (!was.referral().equals(is.referral())) {
      assertThat(list).as("the change to the referral").contains(is.name() + ":");
    }
    for (Step step : was.steps()) {
      if (is.step(step.id())
          .filter(
              now ->
                  terms(step).equals(terms(now))
                      && step.guard().neededUntil().equals(now.guard().neededUntil())
                      && (!was.byId().keySet().equals(is.byId().keySet())
                          || step.guard().equals(now.guard())))
          .isEmpty()) {
        assertThat(list)
            .as("the change to %s", step.id())
            .containsAnyOf(
                Stream.concat(Stream.of(step), is.step(step.id()).stream())
                    .flatMap(either -> Stream.of(either.name(), either.taskName()))
                    .toArray(String[]::new));
      }
    }
    is.steps().stream()
        .filter(step -> was.step(step.id()).isEmpty())
        // An action plan's line stands for its progress report and its impact check.
        .filter(
            step ->
                !step.items().reportsOnActions()
                    && !step.items().isFor(StepItems.ForEach.COMPLETED_ACTION))
        .forEach(step -> assertThat(list).containsAnyOf(step.name(), step.taskName()));
  }

  /** Returns who takes a step, what it asks and how long it may take. */
  private static List<Object> terms(Step step) {
    return List.of(
        step.owner().code(),
        step.askedQuestions().stream()
            .map(asked -> List.of(asked.field(), asked.rule().isPresent()))
            .toList(),
        StepGraph.outcomeIds(step),
        step.limits().stream()
            .flatMap(
                limit ->
                    limit.shape() instanceof TimeLimitShape.Within within
                        ? Stream.of(within.limit())
                        : Stream.empty())
            .toList());
  }

  private static void checkLiveCase(String type, Framework after) {
    ReviewStatus live = live(type).status();
    CaseTrialResult trial = trial(type, after);
    if (!trial.against().isEmpty()) {
      return;
    }
    for (StepStatus status : live.steps()) {
      Step step = status.step();
      Optional<Step> now = after.pathway(type).orElseThrow().step(step.id());
      boolean changed =
          now.filter(
                  other ->
                      terms(step).equals(terms(other))
                          && panel(BEFORE, step).equals(panel(after, other)))
              .isEmpty();
      if (changed && !status.isDone()) {
        Step named = now.orElse(step);
        assertThat(trial.differences())
            .map(CaseDifference::step)
            .as("the check of %s", step.id())
            .containsAnyOf(named.name(), named.taskName());
      }
    }
    if (after.equals(BEFORE)) {
      assertThat(trial.differences()).isEmpty();
    }
  }

  private static Optional<List<Object>> panel(Framework framework, Step step) {
    return step.owner()
        .bodyId()
        .filter(id -> step.owner() instanceof Owner.OfBody && !(step instanceof Step.Obligation))
        .map(framework.bodies()::get)
        .map(panel -> List.of(panel.body().seats(), panel.quorum(), panel.voting()));
  }

  private static synchronized PlayedReview live(String type) {
    return LIVE.computeIfAbsent(
            type,
            id ->
                new RandomCases(new Random(1), BEFORE, BEFORE.pathway(id).orElseThrow())
                    .refer(List.of(), Optional.empty()))
        .copy();
  }

  private static CaseTrialResult trial(String type, Framework after) {
    PlayedReview live = live(type);
    return VersionTrial.draft(live.caseFile().frameworks(), after)
        .runOn(live.caseFile(), live.now());
  }

  static Stream<Arguments> panelEdits() {
    return Stream.of(
        Arguments.of(BuilderEdits.replacing("local-authority"), true),
        Arguments.of(BuilderEdits.replacing("local-authority", "health", "police"), true),
        Arguments.of(BuilderEdits.panel("member.police.remove: yes", "quorum: majority"), true),
        Arguments.of(
            BuilderEdits.panel("member.police.name: Police lead", "new-member.1.name: Nurse"),
            false));
  }

  @ParameterizedTest
  @MethodSource("panelEdits")
  void the_check_names_a_case_that_could_not_reach_a_quorum(
      BuilderEdits.Edit edit, boolean stranded) {
    Framework after =
        edit.result().apply(BuilderEdits.base()).orElseThrow().framework().orElseThrow();

    CaseTrialResult trial = trial(BuilderEdits.LOCAL, after);

    assertThat(trial.against()).isEmpty();
    assertThat(
            trial.differences().stream()
                .anyMatch(found -> found.kind() == CaseDifference.Kind.NO_QUORUM))
        .isEqualTo(stranded);
  }

  @Test
  void the_approver_is_told_once_that_a_replaced_panel_strands_a_case() {
    EditablePolicy after =
        BuilderEdits.replacing("local-authority", "health", "police")
            .result()
            .apply(BuilderEdits.base())
            .orElseThrow();
    CaseTrialResult trial = trial(BuilderEdits.LOCAL, after.framework().orElseThrow());

    assertThat(
            DraftComparison.of(BuilderEdits.base().yaml(), after.yaml())
                .orElseThrow()
                .lines(Optional.of(new LiveCaseEffects(List.of(trial.differences()), true))))
        .filteredOn(line -> line.text().endsWith("is removed"))
        .map(ChangeLine::effect)
        .containsExactly(
            "1 live case would have too few panel members for a decision until it is moved",
            "Affects the same live case",
            "Affects the same live case");
  }

  @Test
  void a_case_that_can_spare_the_position_is_not_named() {
    Author author = Author.ofTemplate().withText(BuilderEdits.base().yaml());
    author.save("bodies." + BuilderEdits.PANEL, "quorum: majority");
    Framework majority = author.framework();
    PlayedReview live =
        new RandomCases(new Random(1), majority, majority.pathway(BuilderEdits.LOCAL).orElseThrow())
            .refer(List.of(), Optional.empty());
    Framework after =
        BuilderEdits.replacing("police")
            .result()
            .apply(author.policy())
            .orElseThrow()
            .framework()
            .orElseThrow();

    assertThat(
            VersionTrial.draft(live.caseFile().frameworks(), after)
                .runOn(live.caseFile(), live.now())
                .differences())
        .map(CaseDifference::kind)
        .containsOnly(CaseDifference.Kind.PANEL);
  }

  @Test
  void a_type_that_asks_for_a_detail_itself_is_not_asked_for_it_twice() {
    List<ReviewType> local = List.of(BEFORE.pathway(BuilderEdits.LOCAL).orElseThrow());
    List<ReviewType> rapid = List.of(BEFORE.pathway("rapid-review").orElseThrow());
    Facts answered = new Facts(Map.of("address-of-the-fire", new Value.Text("4 Mill Lane")));

    assertThat(FamilyFields.ofSubject(BEFORE, local, Facts.none()))
        .map(Field::id)
        .doesNotContain(FamilyFields.ADDRESS);
    assertThat(FamilyFields.ofSubject(BEFORE, rapid, answered))
        .map(Field::id)
        .doesNotContain(FamilyFields.ADDRESS);
    assertThat(FamilyFields.ofSubject(BEFORE, rapid, Facts.none()))
        .map(Field::id)
        .contains(FamilyFields.ADDRESS);
  }
}
