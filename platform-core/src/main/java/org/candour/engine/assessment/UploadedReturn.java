package org.candour.engine.assessment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The rules for a return that comes as a file, called its original. */
public final class UploadedReturn {
  public static final String NOT_ANSWERED = "Not answered";

  private UploadedReturn() {}

  /** Whether a step's returns can come as files. An audit has a form for each case instead. */
  public static boolean isPossible(ReviewType type, Step step) {
    return type.asksForReturn(step)
        && type.audit().filter(audit -> audit.returns().equals(step.id())).isEmpty();
  }

  /** Refuses a second return from one agency. */
  public static Optional<Reason> checkAwaited(AgencyReturn of) {
    return of.status().isAnswered()
        ? Optional.of(
            Reason.integrity(
                    "file", "This return has already been received, so nothing more was saved.")
                .withRemedy(
                    "To replace it, withdraw it first. To add a file to it, use Documents."))
        : Optional.empty();
  }

  /** Returns the upload of a return, sent or not, unless its original has been withdrawn. */
  public static Optional<ReturnEvent.ReturnUploaded> of(
      ProgressEvent.StepDone sent, Journal journal) {
    return journal
        .active(ReturnEvent.ReturnUploaded.class)
        .filter(upload -> upload.isSentBy(sent))
        .filter(upload -> journal.find(upload.file()).filter(KnownEntry::isActive).isPresent())
        .reduce((earlier, later) -> later);
  }

  /** Withdraws the original, which would otherwise go on showing answers that are withdrawn. */
  public static Optional<JournalEvent> withdrawalOfOriginal(
      ProgressEvent.StepDone sent, Journal journal) {
    String field = CorrectionEvent.Corrected.WITHDRAWN;
    return of(sent, journal)
        .map(
            upload ->
                new CorrectionEvent.Corrected(
                    upload.file(), field, Map.of(field, new Value.YesNo(true))));
  }

  /**
   * Whether an upload may leave a question blank. Only the conditions for choosing another response
   * than the first must be answered.
   */
  public static boolean mayLeaveBlank(PathwayQuestion question, Step.Obligation duty) {
    return question.mustBe().isEmpty()
        || question.onlyFor().isEmpty()
        || question.onlyFor().contains(duty.answers().get(0).id());
  }

  /** Whether nothing was read from the original, so that it alone is the return. */
  public static boolean isFileOnly(ProgressEvent.StepDone sent, Step step) {
    return step.questions().stream()
        .noneMatch(question -> !question.isDocument() && question.isAnswered(sent.answers()));
  }

  /** Returns the blank questions of a form that the policy expects an answer to in every case. */
  public static List<Field> unanswered(ProgressEvent.StepDone sent, Step step) {
    return isFileOnly(sent, step)
        ? List.of()
        : step.askedQuestions().stream()
            .filter(
                question ->
                    question.onlyWhen().isEmpty()
                        && (question.onlyFor().isEmpty()
                            || question.onlyFor().contains(sent.answer().orElse(""))))
            .filter(
                question ->
                    !question.isAnswered(sent.answers())
                        && question.validate(sent.answers()).isPresent())
            .map(PathwayQuestion::field)
            .toList();
  }
}
