package org.candour.engine.underway;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.EventOrderValidator;
import org.candour.engine.validation.UnknownIds;

/** Refuses only what cannot have happened. The procedure is not applied to work done elsewhere. */
record PastWorkValidator(UnderWayOutline outline, PastWork work, Instant now) {

  List<Reason> ofReferral(ReviewEvent.ReviewOpened opened, Facts facts) {
    List<Reason> reasons = new ArrayList<>();
    outline
        .name()
        .filter(name -> CaseSubject.of(facts).names().isEmpty())
        .ifPresent(
            name ->
                reasons.add(Reason.input(name.id(), "Enter the name of the person it is about.")));
    if (!outline.framework().agencies().containsKey(opened.agency())) {
      reasons.add(Reason.input("agency", "Select the agency that made the referral."));
    }
    checkDay(PastWork.RECEIVED, "The referral", work.received(), facts).ifPresent(reasons::add);
    reasons.addAll(checkAnswers(opened.answers(), outline.referralQuestions(), id -> id));
    return reasons;
  }

  /** Checks that every step and stage is one of the outline's, and that no step is given twice. */
  List<Reason> ofNames() {
    List<Reason> reasons = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (PastStep past : work.steps()) {
      Optional<ListedStep> listed =
          outline.accepted().stream().filter(step -> step.is(past)).findFirst();
      if (listed.isEmpty()) {
        reasons.add(
            Reason.input(
                "steps",
                "“" + past.step() + "” is not a step that can be entered as already done."));
      } else if (!seen.add(listed.get().dateField())) {
        reasons.add(
            Reason.input(listed.get().dateField(), listed.get().quoted() + " is listed twice."));
      }
    }
    Set<String> stages =
        outline.stages().stream().map(UnderWayOutline.Stage::name).collect(Collectors.toSet());
    work.finishedStages().stream()
        .filter(name -> !stages.contains(name))
        .forEach(name -> reasons.add(UnknownIds.refusal(name, "finishedStages", stages, "stage")));
    return reasons;
  }

  Optional<Reason> ofOutcome(ListedStep listed, PastStep past) {
    if (listed.outcomes().isEmpty() && listed.step() instanceof Step.Obligation) {
      return past.outcome()
          .map(
              given -> Reason.input(listed.outcomeField(), listed.quoted() + " takes no outcome."));
    }
    return listed.outcomes().stream()
            .anyMatch(option -> past.outcome().equals(Optional.of(option.id())))
        ? Optional.empty()
        : Optional.of(
            Reason.input(listed.outcomeField(), "Select the outcome of " + listed.quoted() + ".")
                .withRemedy("If it was put off or sent back, leave its date blank."));
  }

  /** Checks a step against the case as it is with all the others. */
  List<Reason> ofStep(ListedStep listed, PastStep past, Assessment assessment) {
    List<Reason> reasons =
        new ArrayList<>(checkAnswers(past.answers(), listed.questions(), listed::answerField));
    checkDay(listed.dateField(), listed.quoted(), past.on(), assessment.facts())
        .or(() -> checkBranch(listed, assessment))
        .or(() -> checkOrder(listed, past.on(), listed.pathwayIn(assessment).type()))
        .ifPresent(reasons::add);
    return reasons;
  }

  private Optional<Reason> checkDay(String field, String subject, LocalDate day, Facts facts) {
    if (day.isAfter(LondonTime.dayOf(now))) {
      return Optional.of(
          Reason.integrity(
                  field,
                  subject
                      + " must not be in the future. You entered "
                      + LondonTime.format(day)
                      + ".")
              .withRemedy("Enter only what has already happened."));
    }
    return facts
        .valuesOf(Meaning.INCIDENT_DATE)
        .flatMap(value -> value.knownDay().stream())
        .map(PartialDate::first)
        .filter(day::isBefore)
        .findFirst()
        .map(incident -> tooEarly(field, subject, day, "the incident", incident));
  }

  private static Optional<Reason> checkBranch(ListedStep listed, Assessment assessment) {
    if (listed.isRuledOut(assessment)) {
      return Optional.of(
          Reason.integrity(
                  listed.dateField(),
                  listed.quoted() + " does not follow from the outcomes you entered.")
              .withRemedy("Change the outcome, or remove this date."));
    }
    ReviewStatus review = listed.pathwayIn(assessment);
    return review.steps().stream()
        .filter(other -> !other.isDone())
        .map(StepStatus::step)
        .filter(other -> needsOutcome(listed.step(), other))
        .findFirst()
        .map(
            other ->
                Reason.integrity(
                        listed.dateField(),
                        listed.quoted() + " depends on “" + other.doneName() + "”.")
                    .withRemedy("Enter the date and outcome of that step too."));
  }

  private static boolean needsOutcome(Step step, Step of) {
    return (step instanceof Step.Endorsement endorsement && endorsement.of().equals(of.id()))
        || step.guard().after().stream()
            .anyMatch(after -> after.step().equals(of.id()) && !after.outcomes().isEmpty());
  }

  private Optional<Reason> checkOrder(ListedStep listed, LocalDate day, ReviewType pathway) {
    if (StatutoryNotices.of(pathway).includes(listed.step().id())) {
      return Optional.empty();
    }
    if (day.isBefore(work.received())
        && EventOrderValidator.dependsOnReferral(pathway, listed.step())) {
      return Optional.of(
          tooEarly(listed.dateField(), listed.quoted(), day, "the referral", work.received()));
    }
    return work.lastBefore(listed, pathway)
        .filter(earlier -> day.isBefore(earlier.on()))
        .map(
            earlier ->
                tooEarly(
                    listed.dateField(),
                    listed.quoted(),
                    day,
                    "“" + pathway.step(earlier.step()).orElseThrow().doneName() + "”",
                    earlier.on()));
  }

  private static Reason tooEarly(
      String field, String subject, LocalDate day, String earlier, LocalDate earlierDay) {
    return Reason.integrity(
            field,
            "%s cannot be before %s, which was on %s. You entered %s."
                .formatted(subject, earlier, LondonTime.format(earlierDay), LondonTime.format(day)))
        .withRemedy("Check both dates.");
  }

  private List<Reason> checkAnswers(
      Map<String, Value> answers, List<Field> questions, UnaryOperator<String> fieldOf) {
    List<Reason> reasons = new ArrayList<>();
    new TreeMap<>(answers)
        .forEach(
            (id, value) ->
                checkAnswer(id, value, questions)
                    .ifPresent(reason -> reasons.add(reason.about(fieldOf.apply(id)))));
    return reasons;
  }

  private Optional<Reason> checkAnswer(String id, Value value, List<Field> questions) {
    Optional<Field> question =
        questions.stream().filter(field -> field.id().equals(id)).findFirst();
    if (question.isEmpty()) {
      return Optional.of(
          Reason.input(id, "“" + id + "” is not asked for a review already under way."));
    }
    return question
        .get()
        .validate(value)
        .or(
            () ->
                Optional.ofNullable(outline.framework().facts().get(id))
                    .flatMap(fact -> fact.validateNotInFuture(value, now)));
  }
}
