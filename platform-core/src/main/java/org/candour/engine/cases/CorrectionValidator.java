package org.candour.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.actions.ActionCorrections;
import org.candour.engine.assessment.AgencyReturn;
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
      Corrected corrected,
      CaseContext context,
      CaseFile caseFile,
      Readership readership,
      ValidationResult result) {
    Optional<KnownEntry> known =
        caseFile.journal().asOf(context.assessment().knownAt()).find(corrected.sequence());
    if (known.isEmpty()) {
      result.addViolation(
          Reason.integrity("place", "That entry is not in this case’s history.")
              .withRemedy("Select an entry from the history."));
      return;
    }
    if (known.get().event() instanceof LearningEvent.FindingRecorded finding
        && corrected.field().equals(LearningEvent.FINDING)) {
      new LearningValidator(context, caseFile, readership, result)
          .validateRewording(finding, corrected);
    } else {
      requirePermissionToCorrect(known.get().entry(), context, caseFile, result);
    }
    if (known.get().withdrawn()) {
      result.addViolation(
          Reason.integrity("place", "That entry has already been withdrawn.")
              .withRemedy("Add a new entry for what happened."));
    }
    validateValue(corrected, known.get().event(), context, result);
    requireEffect(corrected, known.get().event(), context, result);
    new ActionCorrections(
            context.assessment().plan(), LondonTime.dayOf(context.proposal().now()), result)
        .validate(corrected, known.get(), context.isBusinessUnit());
  }

  private static void requireEffect(
      Corrected corrected, JournalEvent event, CaseContext context, ValidationResult result) {
    boolean fixed = new Correctability(event, context.assessment()).isBookkeeping();
    if (fixed && !corrected.field().equals(Corrected.WITHDRAWN)) {
      result.addViolation(
          Reason.integrity("place", "That entry cannot be corrected.")
              .withRemedy("Correct the entry that it is about."));
    }
    Value current = event.answers().get(corrected.field());
    if (!fixed
        && current != null
        && current.open().equals(corrected.answers().get(corrected.field()))) {
      result.addViolation(
          Reason.input("value", "Enter an answer that is different from the current one."));
    }
  }

  private static void requirePermissionToCorrect(
      JournalEntry entry, CaseContext context, CaseFile caseFile, ValidationResult result) {
    boolean own = entry.metadata().by().person().equals(context.proposal().by().person());
    if (entry.event() instanceof ScrutinyNoted) {
      if (!(own && context.isScrutineer())) {
        result.addViolation(
            Reason.authority("Only the scrutineer who wrote this note can correct it.")
                .withRemedy("Respond to the note, or ask the scrutineer to correct it."));
      }
      return;
    }
    if (Authority.isPersonalStatement(entry, caseFile.frameworks(), caseFile.appointments())) {
      if (!(own && (context.canRecordContent() || context.isScrutineer()))) {
        result.addViolation(
            Reason.authority("Only the person who made this statement can correct it.")
                .withRemedy("Ask them to correct it, or record a new decision."));
      }
      return;
    }
    if (!context.isBusinessUnit()
        && !(own && context.canRecordContent())
        && !isFromCallersAgency(entry, context)) {
      result.addViolation(
          Reason.authority(
                  "Only the person who recorded this entry, or the business unit, can"
                      + " correct it.")
              .withRemedy("Ask the business unit to correct it."));
    }
  }

  /** An agency's answer and its uploaded original belong to the agency, whoever recorded them. */
  private static boolean isFromCallersAgency(JournalEntry entry, CaseContext context) {
    if (entry.event().attachedFile().isPresent()) {
      return context
          .caseFile()
          .journal()
          .active(ReturnEvent.ReturnUploaded.class)
          .filter(upload -> upload.file() == entry.sequence())
          .flatMap(
              upload ->
                  AgencyReturn.find(
                      context.assessment(), upload.review(), upload.step(), upload.agency())
                      .stream())
          .anyMatch(of -> !of.status().isAnswered() && context.worksFor(of.agency()));
    }
    return entry.event() instanceof StepDone done
        && done.agency().filter(a -> context.holds(new Owner.OfAgency(a, a))).isPresent();
  }

  private static void validateValue(
      Corrected corrected, JournalEvent event, CaseContext context, ValidationResult result) {
    Optional<Reason> fixed =
        new Correctability(event, context.assessment()).refusal(corrected.field());
    if (fixed.isPresent()) {
      result.addViolation(fixed);
      return;
    }
    corrected.answers().keySet().stream()
        .filter(id -> !id.equals(corrected.field()) && !id.equals(ReferralValidator.WHY))
        .forEach(
            id ->
                result.addViolation(
                    Reason.input(id, "You can only correct one answer at a time.")
                        .withRemedy("Correct “" + labelOf(id, event, context) + "” separately.")));
    if (corrected.field().equals(Corrected.WITHDRAWN)) {
      return;
    }
    Optional<SkipReason> skip = SkippedWorkValidator.corrected(event, corrected.field(), context);
    if (corrected.field().equals(Corrected.HAPPENED)) {
      validateEventTime(corrected.answers(), context, result);
    } else if (skip.isPresent()) {
      result.addViolation(
          SkippedWorkValidator.validate(
              skip.get(), corrected.answers().getOrDefault(corrected.field(), new Value.Nil())));
    } else if (questions(event, context).stream()
        .anyMatch(
            a ->
                a.field().id().equals(corrected.field())
                    && !new Correctability(event, context.assessment()).allows(a.field()))) {
      result.addViolation(
          Reason.integrity(
                  "field", "The version of a document that an entry names cannot be changed.")
              .withRemedy("Withdraw the entry and record it again with the correct version."));
    } else if (!event.answers().containsKey(corrected.field())
        && questions(event, context).stream()
            .noneMatch(a -> a.isNewRequirement() && a.field().id().equals(corrected.field()))) {
      result.addViolation(
          Reason.integrity(
                  "field",
                  "That entry has no answer for “"
                      + labelOf(corrected.field(), event, context)
                      + "”.")
              .withRemedy("Select one of the answers in the entry."));
    } else if (!corrected.answers().containsKey(corrected.field())) {
      result.addViolation(Reason.input("value", "Enter the correct answer."));
    } else {
      validateReplacement(corrected, event, context, result);
    }
  }

  /** Returns the framework's label for a question or fact, or the id if it is unknown. */
  private static String labelOf(String id, JournalEvent event, CaseContext context) {
    return Stream.concat(
            questions(event, context).stream().map(PathwayQuestion::field),
            context.framework().facts().values().stream())
        .filter(field -> field.id().equals(id))
        .findFirst()
        .map(Field::label)
        .orElse(id);
  }

  /** The replacement must be a valid answer to the same question. */
  private static void validateReplacement(
      Corrected corrected, JournalEvent event, CaseContext context, ValidationResult result) {
    if (event instanceof FactsRecorded) {
      Optional.ofNullable(context.framework().facts().get(corrected.field()))
          .flatMap(
              f ->
                  f.validate(
                      corrected.answers().getOrDefault(corrected.field(), new Value.NotKnown())))
          .ifPresent(result::addViolation);
      ReviewEventValidator.checkNotInFuture(corrected.answers(), context, result);
    } else {
      questions(event, context).stream()
          .filter(a -> a.field().id().equals(corrected.field()))
          .forEach(
              a ->
                  result.addViolation(
                      a.validate(corrected.answers(), context.assessment().facts())));
    }
  }

  private static List<PathwayQuestion> questions(JournalEvent event, CaseContext context) {
    if (event instanceof ReviewOpened opened) {
      return Optional.ofNullable(context.framework().reviews().get(opened.type()))
          .map(ReviewType::referral)
          .map(ReviewType.Referral::questions)
          .orElse(List.of());
    }
    return ReviewStepKey.from(event)
        .flatMap(key -> step(key, context))
        .map(Step::questions)
        .orElse(List.of());
  }

  /**
   * Looks up the step in the version that validated the entry, because the review may since have
   * migrated.
   */
  private static Optional<Step> step(ReviewStepKey key, CaseContext context) {
    return context
        .assessment()
        .review(key.review())
        .map(review -> review.type().id())
        .flatMap(context.framework()::pathway)
        .flatMap(type -> type.step(key.step()));
  }

  private static void validateEventTime(
      Map<String, Value> answers, CaseContext context, ValidationResult result) {
    Value value = answers.get(Corrected.HAPPENED);
    Optional<EventTime> when = value == null ? Optional.empty() : value.moment();
    if (when.isEmpty()) {
      result.addViolation(Reason.input("value", "Enter the date it happened."));
    } else if (when.get().start().isAfter(context.proposal().now())) {
      result.addViolation(
          Reason.integrity(
                  "value",
                  "The date must not be in the future. You entered "
                      + when.get().displayText()
                      + ".")
              .withRemedy("Enter the date and time it happened."));
    }
  }
}
