package org.candour.engine.underway;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepLabels;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.progress.ReviewProgress;

/**
 * The little that is asked about a review already under way, derived from its type.
 *
 * <p>It asks who the review is about, and for the facts that a deadline or branch depends on.
 * Decisions, statutory notices, appointments, publications and steps that start a clock need a
 * date. Each step is recorded as its usual event, flagged {@code outside}, so export, correction
 * and erasure need nothing special.
 */
public final class UnderWayOutline {
  private static final Set<Meaning> IDENTIFY_CASE =
      Set.of(
          Meaning.SUBJECT_NAME,
          Meaning.SUBJECT_BIRTH,
          Meaning.INCIDENT_DATE,
          Meaning.SUBJECT_DIED,
          Meaning.SUBJECT_DEATH);
  private static final Field APPOINTEE =
      Field.ofPersonal(PastStep.APPOINTEE, "Name of the person appointed", FieldKind.TEXT);
  private static final Field OWN_REFERENCE =
      Field.ofPersonal(ReviewEvent.ReviewOpened.OWN_REFERENCE, "Your reference", FieldKind.TEXT);

  private final Framework framework;
  private final ReviewType type;
  private final Set<String> inputs;
  private final List<Stage> stages;
  private final List<ListedStep> folded;

  /** A stage, with the side tasks that open during it. */
  public record Stage(String name, List<ListedStep> steps) {
    public Stage {
      steps = List.copyOf(steps);
    }
  }

  public UnderWayOutline(Framework framework, ReviewType type) {
    this.framework = framework;
    this.type = type;
    this.inputs =
        Stream.concat(
                new Dependencies(type).inputs(),
                framework.ofCase().stream()
                    .flatMap(duties -> new Dependencies(duties).inputs())
                    .filter(type.referral().facts()::contains))
            .collect(Collectors.toSet());
    this.stages = groupSteps();
    this.folded =
        type.steps().stream()
            .filter(step -> step.isReplaced() || step.doneWith().isPresent())
            .map(step -> listed(step, type))
            .toList();
  }

  /** Returns the outline of a type of review. A matter has none. */
  public static Optional<UnderWayOutline> of(Framework framework, String type) {
    return framework.caseTypes().stream()
        .filter(found -> found.id().equals(type))
        .findFirst()
        .map(found -> new UnderWayOutline(framework, found));
  }

  public Framework framework() {
    return framework;
  }

  public ReviewType type() {
    return type;
  }

  public List<Stage> stages() {
    return stages;
  }

  public List<ListedStep> steps() {
    return stages.stream().flatMap(stage -> stage.steps().stream()).toList();
  }

  /** Adds the steps that the policy has folded into others, which an API client may still name. */
  List<ListedStep> accepted() {
    return Stream.concat(steps().stream(), folded.stream()).toList();
  }

  /** Returns the facts that say who it is about, and those that a deadline or branch depends on. */
  public List<Field> facts() {
    Set<String> atSteps =
        steps().stream()
            .flatMap(step -> step.questions().stream())
            .map(Field::id)
            .collect(Collectors.toSet());
    return framework.facts().values().stream()
        .filter(
            fact ->
                identifiesCase(fact)
                    || (inputs.contains(fact.id()) && !atSteps.contains(fact.id())))
        .toList();
  }

  private boolean identifiesCase(Field fact) {
    return type.referral().facts().contains(fact.id()) && IDENTIFY_CASE.contains(fact.meaning());
  }

  /** Returns the fact that names the subject; empty if the review is about no one person. */
  public Optional<Field> name() {
    return facts().stream().filter(fact -> fact.meaning() == Meaning.SUBJECT_NAME).findFirst();
  }

  /**
   * Returns the date of death as a detail of each subject, unless the policy holds it as a fact.
   */
  public List<Field> subjectDetails() {
    return name().isPresent()
            && FamilyFields.ofSubject(framework, List.of(type), Facts.none()).contains(Deaths.DATE)
        ? List.of(Deaths.DATE)
        : List.of();
  }

  /** Returns the facts that are asked again for each further subject. */
  public List<Field> subjectFacts() {
    List<Field> asked = facts();
    return new SubjectFields(framework)
        .askedBy(List.of(type)).stream()
            .filter(fact -> asked.contains(fact) && !SubjectFields.isShared(fact))
            .toList();
  }

  public List<Field> referralQuestions() {
    return Stream.concat(
            Stream.of(OWN_REFERENCE),
            needed(type.referral().questions())
                .filter(field -> !framework.facts().containsKey(field.id())))
        .toList();
  }

  private Stream<Field> needed(List<PathwayQuestion> questions) {
    return questions.stream()
        .map(PathwayQuestion::field)
        .filter(
            field -> inputs.contains(field.id()) && !type.referral().facts().contains(field.id()));
  }

  private List<Stage> groupSteps() {
    Map<StepLabels.Stage, List<Step>> declared = ReviewProgress.stagesOf(type);
    List<String> names =
        declared.isEmpty()
            ? List.of(type.name())
            : declared.keySet().stream().map(StepLabels.Stage::name).toList();
    Map<Integer, List<ListedStep>> byStage = new TreeMap<>();
    framework
        .ofCase()
        .ifPresent(
            duties ->
                PathwayLayout.of(duties).steps().stream()
                    .filter(duty -> isListed(duty) && concernsType(duty))
                    .forEach(
                        duty ->
                            byStage
                                .computeIfAbsent(0, first -> new ArrayList<>())
                                .add(listed(duty, duties))));
    for (Step step : PathwayLayout.of(type).steps()) {
      if (isListed(step)) {
        byStage
            .computeIfAbsent(
                stageOf(step, List.copyOf(declared.values())), stage -> new ArrayList<>())
            .add(listed(step, type));
      }
    }
    return byStage.entrySet().stream()
        .map(stage -> new Stage(names.get(stage.getKey()), stage.getValue()))
        .toList();
  }

  /**
   * A side task goes with the last stage that it waits for, or with the steps that open with it.
   */
  private int stageOf(Step step, List<List<Step>> declared) {
    int found = 0;
    boolean accompanied = false;
    for (int index = 0; index < declared.size(); index++) {
      for (Step staged : declared.get(index)) {
        if (staged.id().equals(step.id())) {
          return index;
        }
        if (type.precedes(staged.id(), step.id()) || (!accompanied && openTogether(staged, step))) {
          found = index;
        }
        accompanied |= openTogether(staged, step);
      }
    }
    return found;
  }

  private static boolean openTogether(Step one, Step other) {
    return one.guard().prerequisites().findAny().isPresent()
        && one.guard().prerequisites().toList().equals(other.guard().prerequisites().toList());
  }

  /** A notice about a looked-after child has no place in an adult's case. */
  private boolean concernsType(Step duty) {
    return duty.guard().onlyWhen().stream()
        .flatMap(Criterion::factIds)
        .allMatch(type.referral().facts()::contains);
  }

  /** Leaves out what another step completes, and what follows from actions, promises or costs. */
  private static boolean isListed(Step step) {
    return !step.isReplaced()
        && step.doneWith().isEmpty()
        && !step.isRepeatableMeeting()
        && !step.concernsCosts()
        && !(step instanceof Step.Obligation duty && duty.byReferral())
        && step.items()
            .forEach()
            .map(list -> list.isPeople() || list == StepItems.ForEach.GOOD_PRACTICE)
            .orElse(true);
  }

  private ListedStep listed(Step step, ReviewType pathway) {
    Dependencies dependencies = new Dependencies(pathway);
    List<Option> outcomes = outcomes(step, dependencies);
    List<Field> questions = new ArrayList<>();
    if (step instanceof Step.Obligation duty && duty.appoints().isPresent()) {
      questions.add(APPOINTEE);
    }
    needed(step.questions()).forEach(questions::add);
    boolean needsDate =
        !(step instanceof Step.Obligation)
            || !outcomes.isEmpty()
            || !questions.isEmpty()
            || isStatutory(step)
            || dependencies.startsClock(step)
            || step.recurrence().isPresent()
            || step.items().reportsOnActions();
    return new ListedStep(step, pathway.isOfCase(), needsDate, outcomes, questions);
  }

  private static boolean isStatutory(Step step) {
    return step.labels().clock().isPresent()
        || PublicationRules.of(step).isPresent()
        || (step.rule().national()
            && step instanceof Step.Obligation duty
            && !duty.recipients().isEmpty())
        || step.limits().stream()
            .anyMatch(limit -> limit.rule().national() && limit.shape().hasDeadline());
  }

  /** An outcome that sends work back is not offered, because that step is then still to do. */
  private static List<Option> outcomes(Step step, Dependencies dependencies) {
    if (step instanceof Step.Obligation duty) {
      return !(duty.owner() instanceof Owner.ByAgency) && dependencies.branchesOn(duty)
          ? duty.answers()
          : List.of();
    }
    return StepGraph.outcomes(step).stream()
        .filter(option -> ReviewDocuments.approves(step, option.id()))
        .toList();
  }
}
