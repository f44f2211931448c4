package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The return that one agency is asked for in a step. Every page and response takes its status from
 * here.
 */
public record AgencyReturn(ReviewStatus review, StepStatus step, String agency) {

  /** What is said of an agency that {@linkplain #hasFoundInformation has found information}. */
  public static final String FOUND_LATER = "First sent a nil return and then found information";

  /** The same, where there is room only for a status. */
  public static final String FOUND_LATER_LABEL = "Information found later";

  /** The status of a return, most urgent first. */
  public enum Status {
    /** It is past its due date, or the decision was made without it. It is still owed. */
    NOT_RECEIVED("Not received"),
    OUTSTANDING("Outstanding"),
    NOT_REQUESTED("Not requested"),
    RECEIVED("Received"),
    NIL_RETURN("Nil return"),
    /** It never came, and is no longer waited for. */
    CLOSED("Not received");

    private final String label;

    Status(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    public boolean isOwed() {
      return this == NOT_RECEIVED || this == OUTSTANDING;
    }

    public boolean isAnswered() {
      return this == RECEIVED || this == NIL_RETURN;
    }
  }

  /** Returns those of a step, in order of agency id. */
  public static List<AgencyReturn> of(ReviewStatus review, StepStatus step) {
    return step.step() instanceof Step.Obligation && step.step().owner() instanceof Owner.ByAgency
        ? step.agencies().stream().map(agency -> new AgencyReturn(review, step, agency)).toList()
        : List.of();
  }

  /** Returns those of every review in a case. */
  public static List<AgencyReturn> in(Assessment assessment) {
    return assessment.all().stream()
        .flatMap(review -> review.steps().stream().flatMap(step -> of(review, step).stream()))
        .toList();
  }

  public static Optional<AgencyReturn> find(
      Assessment assessment, String review, String step, String agency) {
    return assessment.review(review).stream()
        .flatMap(found -> found.step(step).stream().flatMap(status -> of(found, status).stream()))
        .filter(found -> found.agency().equals(agency))
        .findFirst();
  }

  /** Whether the agency has been asked for a case's return, and so can be asked about it. */
  public boolean takesQuestions() {
    return !review.type().isMatter()
        && review.type().asksForReturn(step.step())
        && status() != Status.NOT_REQUESTED;
  }

  /** Whether its agency needs a contact, to send the return or to reply to a question about it. */
  public boolean needsContact(Journal journal, Assessment assessment) {
    return status().isOwed() || !owedQuestions(journal, assessment).isEmpty();
  }

  /** Returns the questions about it to which its agency still owes a reply. */
  public List<AgencyQuestion> owedQuestions(Journal journal, Assessment assessment) {
    return AgencyQuestion.in(journal, assessment).stream()
        .filter(question -> question.status().isOwed() && question.isAbout(key(), agency))
        .toList();
  }

  /** Returns the name of the response that was chosen for a duty. */
  public static String responseLabel(Step.Obligation step, Optional<String> answer) {
    return answer
        .flatMap(id -> step.answers().stream().filter(option -> option.id().equals(id)).findFirst())
        .map(Option::label)
        .orElse("Done");
  }

  public Step.Obligation duty() {
    return (Step.Obligation) step.step();
  }

  public Status status() {
    return statusOf(step, agency);
  }

  /** Returns the status of an agency's return in a step. */
  public static Status statusOf(StepStatus step, String agency) {
    String answer = step.byAgency().get(agency);
    if (answer != null) {
      return step.step() instanceof Step.Obligation duty && duty.isNilReturn(answer)
          ? Status.NIL_RETURN
          : Status.RECEIVED;
    }
    // A request that lapsed, such as an audit's, is closed without the business unit.
    if (step.closed().contains(agency) || step.overtaken()) {
      return Status.CLOSED;
    }
    if (step.state() != StepStatus.State.OPEN) {
      return Status.NOT_REQUESTED;
    }
    boolean overdue =
        step.owedBy(Optional.of(agency)).due().stream()
            .anyMatch(due -> due.state() == StepDeadline.State.OVERDUE);
    return overdue || step.owedAfterDecision() ? Status.NOT_RECEIVED : Status.OUTSTANDING;
  }

  /** Returns the agency's earliest deadline, while it still owes the return. */
  public Optional<StepDeadline> deadline() {
    return step.owedBy(Optional.of(agency)).due().stream()
        .filter(due -> due.isOpen() && !due.target())
        .min(StepDeadline.SOONEST);
  }

  public Optional<LocalDate> dueDate() {
    return deadline().flatMap(StepDeadline::day);
  }

  /** Returns the responses that are complete without any details. */
  public List<Option> nilResponses() {
    return duty().answers().stream().filter(option -> duty().needsNoDetails(option.id())).toList();
  }

  /** Returns the questions whose answers can be restricted. The others decide what happens next. */
  public List<Field> restrictableQuestions() {
    return duty().askedQuestions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.personal() && field.kind() != FieldKind.DOCUMENT)
        .distinct()
        .toList();
  }

  /** Returns the entry that it was sent in. */
  public Optional<KnownEntry> submission(Journal journal) {
    return entries(journal)
        .filter(known -> status().isAnswered() && known.event() instanceof ProgressEvent.StepDone)
        .reduce((earlier, later) -> later);
  }

  public boolean isNil() {
    return status() == Status.NIL_RETURN;
  }

  public ReviewStepKey key() {
    return new ReviewStepKey(review.review(), duty().id());
  }

  /**
   * Whether it is a nil return about details that have since changed, which the agency has not
   * confirmed by answering No. A withdrawn question confirms nothing.
   */
  public boolean isUnconfirmed(Journal journal) {
    if (!isNil() || hasFoundInformation(journal)) {
      return false;
    }
    long sent = submission(journal).map(KnownEntry::sequence).orElse(0L);
    Set<Long> questions = new HashSet<>();
    boolean unconfirmed = false;
    for (KnownEntry known : journal.activeEntries(QuestionEvent.class).toList()) {
      if (known.event() instanceof QuestionEvent.QuestionAsked asked
          && known.sequence() > sent
          && asked.cause().isSearch()
          && asked.returnKey().equals(key())
          && asked.agency().equals(agency)) {
        questions.add(known.sequence());
        unconfirmed = true;
      } else if (known.event() instanceof QuestionEvent.QuestionReplied replied
          && questions.contains(replied.question())
          && replied.holdsInformation().equals(Optional.of(false))) {
        unconfirmed = false;
      }
    }
    return unconfirmed;
  }

  /**
   * Whether it is a nil return whose agency has since said, in reply to any question, that it holds
   * information. Its status and timeliness stay as they were.
   */
  public boolean hasFoundInformation(Journal journal) {
    if (!isNil()) {
      return false;
    }
    long sent = submission(journal).map(KnownEntry::sequence).orElse(0L);
    return journal
        .activeEntries(QuestionEvent.class)
        .anyMatch(
            known ->
                known.sequence() > sent
                    && known.event() instanceof QuestionEvent.QuestionReplied replied
                    && replied.returnKey().equals(key())
                    && replied.agency().equals(agency)
                    && replied.holdsInformation().orElse(false));
  }

  /** Returns the response that the agency chose, unless it has since found information. */
  public String response(Journal journal) {
    return hasFoundInformation(journal) ? FOUND_LATER : step.byAgency().getOrDefault(agency, "");
  }

  /** Returns the entry that closed it. */
  public Optional<KnownEntry> closure(Journal journal) {
    return entries(journal)
        .filter(
            known -> status() == Status.CLOSED && known.event() instanceof ReturnEvent.ReturnClosed)
        .reduce((earlier, later) -> later);
  }

  /** Returns the active entries about this return, including its files. */
  public Stream<KnownEntry> entries(Journal journal) {
    return journal.active().filter(known -> isAbout(known.event()));
  }

  private boolean isAbout(JournalEvent event) {
    Optional<ReviewStepKey> key = Optional.of(key());
    if (event instanceof FileEvent.FileAttached file) {
      return file.of().equals(key) && file.agency().equals(Optional.of(agency));
    }
    boolean own =
        (event instanceof ReturnEvent change && change.agency().equals(agency))
            || (event instanceof ProgressEvent.StepDone done
                && done.agency().equals(Optional.of(agency)));
    return own && ReviewStepKey.from(event).equals(key);
  }
}
