package org.candour.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates that a correction refers to an entry and a value that can be replaced. The original
 * entry is not validated again.
 */
final class CorrectionValidator {
  private CorrectionValidator() {}

  static void validate(
      Corrected corrected, CaseContext context, CaseFile caseFile, ValidationResult judgement) {
    Optional<KnownEntry> known =
        KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
            .filter(k -> k.place() == corrected.place())
            .findFirst();
    if (known.isEmpty()) {
      judgement.addViolation(
          Reason.integrity("place", "There is no such entry in this case.")
              .withRemedy("Choose one of the entries of this case."));
      return;
    }
    mayCorrect(known.get().entry(), context, caseFile, judgement);
    if (known.get().withdrawn()) {
      judgement.addViolation(
          Reason.integrity("place", "That entry has been withdrawn already.")
              .withRemedy("Record anew what did happen."));
    }
    validateValue(corrected, known.get().what(), context, judgement);
  }

  private static void mayCorrect(
      JournalEntry entry, CaseContext context, CaseFile caseFile, ValidationResult judgement) {
    boolean own = entry.stamp().by().person().equals(context.proposal().by().person());
    if (entry.what() instanceof ScrutinyNoted) {
      if (!(own && context.isScrutineer())) {
        judgement.addViolation(
            Reason.authority(
                    "A scrutineer's note is corrected only by the scrutineer who made it: those who"
                        + " are scrutinised answer it.")
                .withRemedy("Answer the note, or ask the scrutineer."));
      }
      return;
    }
    if (Authority.isPersonalStatement(entry, caseFile.frameworks(), caseFile.appointments())) {
      if (!(own && (context.mayRecordContent() || context.isScrutineer()))) {
        judgement.addViolation(
            Reason.authority("What somebody said for themself is corrected only by that person.")
                .withRemedy("Ask them to correct it, or answer it by a new decision."));
      }
      return;
    }
    if (!context.isBusinessUnit()
        && !(own && context.mayRecordContent())
        && !isFromCallersAgency(entry, context)) {
      judgement.addViolation(
          Reason.authority(
                  "An entry is corrected by the person who recorded it or by the business unit.")
              .withRemedy("Ask the business unit to correct it."));
    }
  }

  /** An agency's answer belongs to the agency, not to the person who recorded it. */
  private static boolean isFromCallersAgency(JournalEntry entry, CaseContext context) {
    return entry.what() instanceof StepDone done
        && done.agency().filter(a -> context.holds(new Owner.OfAgency(a, a))).isPresent();
  }

  private static void validateValue(
      Corrected corrected, JournalEvent event, CaseContext context, ValidationResult judgement) {
    if (event instanceof RetentionEvent) {
      judgement.addViolation(
          Reason.integrity(
                  "place", "A hold, its lifting and an erasure stay as they were recorded.")
              .withRemedy("Lift the hold, or put the case on hold again."));
      return;
    }
    if (event instanceof FamilyEvent) {
      judgement.addViolation(
          Reason.integrity("place", "The family’s details cannot be corrected in the history.")
              .withRemedy("Change or remove the person in the family instead."));
      return;
    }
    if (event instanceof GoesByVersion) {
      judgement.addViolation(
          Reason.integrity("place", "By which version a case goes cannot be taken back.")
              .withRemedy(
                  "Publish a version that says what is right, and let the case go by that."));
      return;
    }
    if (event.attachedFile().isPresent() && event.answers().containsKey(corrected.field())) {
      judgement.addViolation(
          Reason.integrity("field", "A file that was attached stays as it is, with its name.")
              .withRemedy("Attach the right one as a new version, or take this one back."));
      return;
    }
    corrected.answers().keySet().stream()
        .filter(id -> !id.equals(corrected.field()) && !id.equals(ReferralValidator.WHY))
        .forEach(
            id ->
                judgement.addViolation(
                    Reason.input(id, "A correction replaces one value at a time.")
                        .withRemedy(
                            "Correct “"
                                + labelOf(id, event, context)
                                + "” with a correction of its own.")));
    if (corrected.field().equals(Corrected.WITHDRAWN)) {
      validateWithdrawal(event, judgement);
    } else if (corrected.field().equals(Corrected.HAPPENED)) {
      validateEventTime(corrected.answers(), context, judgement);
    } else if (!event.answers().containsKey(corrected.field())) {
      judgement.addViolation(
          Reason.integrity(
                  "field",
                  "That entry does not answer “"
                      + labelOf(corrected.field(), event, context)
                      + "”.")
              .withRemedy("Choose a fact or answer that the entry holds."));
    } else if (!corrected.answers().containsKey(corrected.field())) {
      judgement.addViolation(Reason.input("value", "Give the value that replaces the wrong one."));
    } else {
      validateReplacement(corrected, event, context, judgement);
    }
  }

  /** Returns the framework's label for a question or fact, or the id if it is unknown. */
  private static String labelOf(String id, JournalEvent event, CaseContext context) {
    return Stream.concat(
            asks(event, context).stream().map(PathwayQuestion::field),
            context.framework().facts().values().stream())
        .filter(field -> field.id().equals(id))
        .findFirst()
        .map(Field::label)
        .orElse(id);
  }

  /** The replacement must be a valid answer to the same question. */
  private static void validateReplacement(
      Corrected corrected, JournalEvent event, CaseContext context, ValidationResult judgement) {
    if (event instanceof FactsRecorded) {
      Optional.ofNullable(context.framework().facts().get(corrected.field()))
          .flatMap(
              f ->
                  f.validate(
                      corrected.answers().getOrDefault(corrected.field(), new Value.NotKnown())))
          .ifPresent(judgement::addViolation);
      CaseEventValidator.checkNotInFuture(corrected.answers(), context, judgement);
    } else {
      asks(event, context).stream()
          .filter(a -> a.field().id().equals(corrected.field()))
          .forEach(
              a ->
                  judgement.addViolation(
                      a.validate(corrected.answers(), context.assessment().facts())));
    }
  }

  private static List<PathwayQuestion> asks(JournalEvent event, CaseContext context) {
    if (event instanceof ReviewOpened opened) {
      return Optional.ofNullable(context.framework().reviews().get(opened.type()))
          .map(ReviewType::referral)
          .map(ReviewType.Referral::asks)
          .orElse(List.of());
    }
    return ReviewStepKey.from(event)
        .flatMap(of -> step(of, context))
        .map(Step::asks)
        .orElse(List.of());
  }

  /**
   * Looks up the step in the version that validated the entry, because the review may since have
   * migrated.
   */
  private static Optional<Step> step(ReviewStepKey of, CaseContext context) {
    return context
        .assessment()
        .review(of.review())
        .map(review -> review.type().id())
        .flatMap(context.framework()::pathway)
        .flatMap(type -> type.step(of.step()));
  }

  private static void validateWithdrawal(JournalEvent event, ValidationResult judgement) {
    boolean never =
        event instanceof CaseOpened
            || event instanceof ReviewOpened
            || event instanceof Corrected
            || event instanceof AttendanceCorrected;
    if (never) {
      judgement.addViolation(
          Reason.integrity(
                  "field",
                  "The opening of a case or review, and a correction, cannot be withdrawn.")
              .withRemedy("Correct what is wrong in it with another correction."));
    }
    if (event instanceof ValuesErased) {
      judgement.addViolation(
          Reason.integrity("field", "An erasure cannot be withdrawn: what was erased is gone."));
    }
  }

  private static void validateEventTime(
      Map<String, Value> answers, CaseContext context, ValidationResult judgement) {
    Value value = answers.get(Corrected.HAPPENED);
    Optional<EventTime> when = value == null ? Optional.empty() : value.moment();
    if (when.isEmpty()) {
      judgement.addViolation(Reason.input("value", "Give the date when it happened."));
    } else if (when.get().start().isAfter(context.proposal().now())) {
      judgement.addViolation(
          Reason.integrity(
                  "value",
                  "What happened cannot lie in the future. You gave " + when.get().words() + ".")
              .withRemedy("Give a time that is not later than now."));
    }
  }
}
