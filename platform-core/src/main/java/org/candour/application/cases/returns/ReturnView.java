package org.candour.application.cases.returns;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.ReturnReaders;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A return as shown to people at its agency.
 *
 * @param status the status of the step, limited to what this agency owes
 * @param askedQuestions the questions that apply in this case
 * @param text the business unit's accompanying message
 * @param saved the draft answers, not yet submitted
 * @param sent the submission, unless it has been withdrawn
 * @param approval the approval request, if there is one
 * @param colleagues the possible approvers; empty if no approval is required
 * @param chosen the id of the response selected in the draft
 * @param promised the date, still to come, by which the agency has promised it. Nothing else of the
 *     call is given, because only the business unit reads calls
 */
public record ReturnView(
    CaseView inCase,
    ReturnLocator locator,
    String agencyName,
    StepStatus status,
    List<PathwayQuestion> askedQuestions,
    Optional<String> text,
    List<Saved> saved,
    Optional<Sent> sent,
    Optional<Approval> approval,
    List<Colleague> colleagues,
    Optional<String> chosen,
    Optional<LocalDate> promised) {
  /** The key under which the selected response is saved with a draft. No question has this id. */
  public static final String CHOSEN = "@answer";

  public ReturnView {
    colleagues = List.copyOf(colleagues);
    askedQuestions = List.copyOf(askedQuestions);
    saved = List.copyOf(saved);
  }

  /** A possible approver. */
  public record Colleague(PersonId person, String name) {}

  /**
   * A request for approval by a manager at the agency.
   *
   * @param viewerApproves whether the viewer is the approver
   * @param answer the response that the agency proposes to give
   * @param handedBack the manager's reason for handing it back; empty while approval is pending
   */
  public record Approval(
      String writer,
      String manager,
      Instant at,
      boolean viewerApproves,
      Optional<String> answer,
      Optional<String> handedBack) {}

  /**
   * A saved draft answer.
   *
   * @param by the user who last changed it
   * @param number its version number, incremented on each save
   */
  public record Saved(String field, Value value, String by, Instant at, int number) {
    /** Returns whether the answer has a value, as opposed to having been cleared. */
    public boolean hasValue() {
      return !(value instanceof Value.Text text && text.text().isBlank());
    }
  }

  /**
   * A submitted return.
   *
   * @param sequence the sequence number of its entry
   * @param answer the agency's response, as text
   * @param read when the deciding body first read it; while empty, the return can still be
   *     withdrawn
   */
  public record Sent(
      long sequence, String by, EventTime when, String answer, Optional<Instant> read) {}

  /** Whether the return is waiting for the viewer's approval. */
  public boolean canApprove() {
    return approval
        .filter(request -> request.viewerApproves() && request.handedBack().isEmpty())
        .isPresent();
  }

  /** Whether it has a Word form, and can come as a file. */
  public boolean takesUpload() {
    return inCase
        .assessment()
        .review(locator.review())
        .filter(review -> UploadedReturn.isPossible(review.type(), duty()))
        .isPresent();
  }

  /** Whether the viewer is the business unit, acting for the agency. */
  public boolean isOnBehalf() {
    return inCase.caller().canManageCases();
  }

  /** Whether the viewer's upload goes to a manager, instead of being sent. */
  public boolean uploadNeedsApproval() {
    return duty().agreedFirst() && !isOnBehalf();
  }

  /** Returns the sequence number of the entry that last uploaded it. */
  public Optional<Long> lastUpload() {
    return agencyReturn()
        .entries(Journal.of(inCase.history()))
        .filter(known -> known.event() instanceof ReturnEvent.ReturnUploaded)
        .map(KnownEntry::sequence)
        .reduce(Math::max);
  }

  ReturnView withoutDraft() {
    return new ReturnView(
        inCase,
        locator,
        agencyName,
        status,
        askedQuestions,
        text,
        List.of(),
        sent,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        promised);
  }

  /**
   * Returns the text of each entry that a repeating question answers, such as an audit's questions.
   */
  public List<String> entryTitles(PathwayQuestion question) {
    if (question.each().isEmpty()) {
      return List.of();
    }
    Field fact = question.each().get();
    if (!(inCase.assessment().facts().of(fact.id()).open() instanceof Value.Rows rows)) {
      return List.of();
    }
    return rows.rows().stream()
        .map(
            row ->
                row.size() == 1
                    ? row.values().iterator().next().displayText()
                    : fact.displayText(row))
        .toList();
  }

  /** Whether it has been sent and not yet read. */
  public boolean canWithdraw() {
    return sent.filter(submission -> submission.read().isEmpty()).isPresent();
  }

  /** Who will be able to read it once it is sent. */
  public List<String> readers() {
    return inCase
        .assessment()
        .review(locator.review())
        .map(
            review ->
                ReturnReaders.of(
                    inCase.frameworks().version(review.version()).orElse(inCase.framework()),
                    review.type(),
                    locator.step()))
        .orElse(List.of());
  }

  /** Returns its status, deadline and entries. */
  public AgencyReturn agencyReturn() {
    return new AgencyReturn(
        inCase.assessment().review(locator.review()).orElseThrow(), status, locator.agency());
  }

  /** Returns the period that the business unit asked it to cover. */
  public ReturnPeriod period() {
    return ReturnPeriod.of(agencyReturn(), Journal.of(inCase.history()));
  }

  /** Returns the obligation that this return fulfils. */
  public Step.Obligation duty() {
    return (Step.Obligation) status.step();
  }

  /** Returns whether this is a return, as opposed to another task that each agency completes. */
  public boolean isReturn() {
    return inCase
        .assessment()
        .review(locator.review())
        .map(review -> review.type().asksForReturn(duty()))
        .orElse(true);
  }

  /** Returns the responses that are not ruled out by a fact that the viewer may read. */
  public List<Option> possibleResponses() {
    return duty().answers().stream().filter(option -> !isRuledOut(option.id())).toList();
  }

  /** Returns the questions to put: those of a possible response whose answer is not yet known. */
  public List<PathwayQuestion> questions() {
    return askedQuestions.stream()
        .filter(
            question ->
                question.onlyFor().isEmpty()
                    || !question.onlyFor().stream().allMatch(this::isRuledOut))
        .filter(question -> !knownAnswers().containsKey(question.field().id()))
        .toList();
  }

  /**
   * Returns the answers that the case's facts already give. A return that needs approval is
   * approved as written, so it takes none.
   */
  public Map<String, Value> knownAnswers() {
    return askedQuestions.stream()
        .filter(
            question ->
                !duty().agreedFirst()
                    && knownFact(question).isPresent()
                    && !isContradicted(question))
        .collect(
            Collectors.toMap(
                question -> question.field().id(),
                question -> knownFact(question).orElseThrow(),
                (first, second) -> first));
  }

  private boolean isRuledOut(String response) {
    return askedQuestions.stream()
        .filter(question -> question.onlyFor().contains(response))
        .filter(
            question ->
                question.rule().filter(rule -> rule.level() == Enforcement.REFUSE).isPresent())
        .anyMatch(this::isContradicted);
  }

  private boolean isContradicted(PathwayQuestion question) {
    return knownFact(question)
        .flatMap(fact -> question.validate(Map.of(question.field().id(), fact)))
        .isPresent();
  }

  /** Only the viewer's own view of the facts is used, so that the form discloses nothing more. */
  private Optional<Value> knownFact(PathwayQuestion question) {
    return question.mustBe().isEmpty()
        ? Optional.empty()
        : Optional.of(inCase.assessment().facts().of(question.field().id()).open())
            .filter(fact -> fact instanceof Value.YesNo || fact instanceof Value.Choice);
  }

  /** Returns the draft answers, keyed by question. */
  public Map<String, Value> answers() {
    return saved.stream()
        .filter(Saved::hasValue)
        .collect(Collectors.toMap(Saved::field, Saved::value));
  }

  /** Returns the version number of each draft answer, for optimistic locking. */
  public Map<String, Integer> seen() {
    return saved.stream().collect(Collectors.toMap(Saved::field, Saved::number));
  }
}
