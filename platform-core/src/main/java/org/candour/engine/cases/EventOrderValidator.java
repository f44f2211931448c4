package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.StepDatePlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates that no event is dated before its prerequisites: the referral, the steps it follows and
 * the decision it answers. A duty that can arise before the referral, such as a notice counted from
 * first awareness, has no prerequisite.
 */
public record EventOrderValidator(ReviewStatus review) {

  static void validate(
      JournalEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    FactDateOrderValidator.validate(event, context, caseFile, result);
    if (event instanceof Corrected corrected) {
      corrected(corrected, context, caseFile, result);
    } else if (!(event instanceof DeadlineExtended)) {
      ReviewStepKey.from(event)
          .flatMap(key -> in(context, key))
          .ifPresent(
              at ->
                  at.order().checkOrder(at.step().step(), day(event, context), "happened", result));
    }
  }

  private record StepInReview(EventOrderValidator order, StepStatus step) {}

  private static Optional<StepInReview> in(CaseContext context, ReviewStepKey key) {
    return context
        .assessment()
        .review(key.review())
        .flatMap(r -> r.step(key.step()).map(s -> new StepInReview(new EventOrderValidator(r), s)));
  }

  /**
   * A plan is compared by date only: a meeting that starts at nine may decide a matter received at
   * ten.
   */
  private static EventTime day(JournalEvent event, CaseContext context) {
    if (event instanceof DecisionScheduled sittingPlanned) {
      return new OnDate(sittingPlanned.on().day());
    }
    return event instanceof StepDatePlanned dayPlanned ? dayPlanned.on() : context.happened();
  }

  /**
   * A corrected time must be neither before the entry's prerequisites nor after the steps that
   * depend on it.
   */
  private static void corrected(
      Corrected corrected, CaseContext context, CaseFile caseFile, ValidationResult result) {
    Optional<EventTime> when =
        Optional.ofNullable(corrected.answers().get(Corrected.HAPPENED)).flatMap(v -> v.moment());
    Optional<JournalEvent> event =
        caseFile
            .journal()
            .asOf(context.assessment().knownAt())
            .find(corrected.sequence())
            .filter(KnownEntry::isActive)
            .map(KnownEntry::event);
    if (!corrected.field().equals(Corrected.HAPPENED) || when.isEmpty() || event.isEmpty()) {
      return;
    }
    if (event.get() instanceof ReviewEvent.ReviewOpened opened) {
      Assessment assessment = context.assessment();
      boolean first =
          assessment.reviews().stream().findFirst().equals(assessment.review(opened.review()));
      Stream.concat(
              assessment.review(opened.review()).stream(),
              first ? assessment.caseDuties().stream() : Stream.empty())
          .forEach(r -> result.addViolation(new EventOrderValidator(r).referralAfter(when.get())));
    } else if (!(event.get() instanceof DeadlineExtended)) {
      ReviewStepKey.from(event.get())
          .flatMap(key -> in(context, key))
          .ifPresent(
              at -> {
                at.order().checkOrder(at.step().step(), when.get(), Corrected.HAPPENED, result);
                result.addViolation(
                    at.order().tooLate(at.step(), corrected.sequence(), when.get()));
                if (completesStep(event.get())) {
                  new StepTimingValidator(context.framework(), at.step(), result)
                      .checkCorrected(when.get());
                }
              });
    }
  }

  /**
   * Returns whether the event completes its step. Plans and disagreements can be recorded on any
   * day.
   */
  private static boolean completesStep(JournalEvent event) {
    return event instanceof StepDone
        || event instanceof DecisionMade
        || event instanceof EndorsementGiven
        || event instanceof DisagreementSettled;
  }

  /** A named event and its time. */
  private record Event(String name, EventTime when) {}

  /** A statutory notice keeps its true date, even if the policy puts another step first. */
  private void checkOrder(Step step, EventTime when, String field, ValidationResult result) {
    List<Reason> reasons = tooEarly(step, when, field);
    if (!isStatutoryNotice(step)) {
      result.addViolation(reasons);
    } else if (!reasons.isEmpty()) {
      result.note(Optional.of(step.rule()), "Given before a step that the policy puts first.");
    }
  }

  private boolean isStatutoryNotice(Step step) {
    return StatutoryNotices.of(review.type()).includes(step.id());
  }

  private List<Reason> tooEarly(Step step, EventTime when, String field) {
    return prerequisites(step)
        .filter(event -> when.last().isBefore(event.when().start()))
        .limit(1)
        .map(
            event ->
                Reason.integrity(
                        field,
                        "“"
                            + step.name()
                            + "” cannot be before "
                            + event.name()
                            + ", which was on "
                            + event.when().displayText()
                            + ". You entered "
                            + when.displayText()
                            + ".")
                    .withRemedy("Check the date. If the other date is wrong, correct that first."))
        .toList();
  }

  private Stream<Event> prerequisites(Step step) {
    List<Event> events = new ArrayList<>();
    if (dependsOnReferral(review.type(), step)) {
      events.add(new Event("the referral", review.opened()));
    }
    before(step)
        .flatMap(id -> review.step(id).stream())
        .filter(s -> s.state() == StepStatus.State.MET)
        .forEach(s -> s.knownDate().ifPresent(m -> events.add(new Event(quoted(s), m))));
    step.guard().either().stream()
        .flatMap(after -> review.step(after.step()).stream())
        .filter(s -> s.state() == StepStatus.State.MET)
        .flatMap(s -> s.knownDate().map(m -> new Event(quoted(s), m)).stream())
        .min(Comparator.comparing(event -> event.when().start()))
        .ifPresent(events::add);
    return events.stream();
  }

  private static String quoted(StepStatus step) {
    return "“" + step.step().name() + "”";
  }

  /** Returns the steps that a step follows, and the decision that an endorsement answers. */
  private static Stream<String> before(Step step) {
    Stream<String> after = step.guard().after().stream().map(After::step);
    return step instanceof Step.Endorsement endorsement
        ? Stream.concat(after, Stream.of(endorsement.of()))
        : after;
  }

  /** Whether a step cannot have been done before the referral was received. */
  public static boolean dependsOnReferral(ReviewType type, Step step) {
    if (StatutoryNotices.of(type).includes(step.id())) {
      return false;
    }
    List<DeadlineAnchor> anchors =
        step.limits().stream()
            .map(TimeLimit::shape)
            .map(TimeLimitShape::anchors)
            .flatMap(List::stream)
            .flatMap(DeadlineAnchor::parts)
            .toList();
    return !(step instanceof Step.Obligation)
        || before(step).findAny().isPresent()
        || !step.guard().either().isEmpty()
        || (!anchors.isEmpty()
            && anchors.stream().allMatch(DeadlineAnchor.Referral.class::isInstance));
  }

  private List<Reason> referralAfter(EventTime when) {
    return later(
        "The referral",
        when,
        review.steps().stream().filter(s -> dependsOnReferral(review.type(), s.step())).toList());
  }

  /**
   * Only the entry that currently completes a step has dependants; earlier entries for that step do
   * not.
   */
  private List<Reason> tooLate(StepStatus step, long sequence, EventTime when) {
    return step.sequence().filter(sequenceNumber -> sequenceNumber == sequence).isEmpty()
        ? List.of()
        : later(
            quoted(step),
            when,
            review.steps().stream()
                .filter(s -> !isStatutoryNotice(s.step()))
                .filter(s -> before(s.step()).anyMatch(step.step().id()::equals))
                .toList());
  }

  private static List<Reason> later(String subject, EventTime when, List<StepStatus> dependants) {
    return dependants.stream()
        .filter(s -> s.state() == StepStatus.State.MET)
        .filter(s -> s.knownDate().map(m -> m.last().isBefore(when.start())).orElse(false))
        .limit(1)
        .map(
            s ->
                Reason.integrity(
                        Corrected.HAPPENED,
                        subject
                            + " cannot be after "
                            + quoted(s)
                            + ", which follows it and was on "
                            + s.knownDate().map(EventTime::displayText).orElse("")
                            + ". You entered "
                            + when.displayText()
                            + ".")
                    .withRemedy("Check the date. If the other date is wrong, correct that first."))
        .toList();
  }
}
