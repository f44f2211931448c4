package org.candour.domain.journal;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/**
 * An event recorded in a journal. This file defines every event type.
 *
 * <p>Events refer to steps, options, facts and reviews by id only. Free-form answers are values,
 * which the single write path replaces with salted hashes if they are personal.
 */
public sealed interface JournalEvent {
  /** Returns the event's answers by field id. */
  default Map<String, Value> answers() {
    return Map.of();
  }

  /** Returns a copy with these answers. Used to extract and restore personal values. */
  default JournalEvent withAnswers(Map<String, Value> answers) {
    return this;
  }

  /** Returns the sitting at which this happened, if any. */
  default Optional<Sitting> basedOnSitting() {
    return Optional.empty();
  }

  /** Returns the attached file, if any. */
  default Optional<AttachedFile> attachedFile() {
    return Optional.empty();
  }

  // --- Case journal ---

  /** A case was opened for an incident and its subjects. */
  record CaseOpened(String reference) implements JournalEvent {}

  /** Facts were recorded, or marked as not known. */
  record FactsRecorded(Map<String, Value> answers) implements JournalEvent {
    public FactsRecorded {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new FactsRecorded(other);
    }
  }

  /**
   * A referral was received and a review of this type began. The event time is when the referral
   * was received.
   */
  record ReviewOpened(String review, String type, String agency, Map<String, Value> answers)
      implements JournalEvent {
    public ReviewOpened {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ReviewOpened(review, type, agency, other);
    }
  }

  /** These agencies are asked for the information they hold. */
  record AgenciesNamed(String review, Set<String> agencies) implements JournalEvent {
    public AgenciesNamed {
      agencies = Set.copyOf(agencies);
    }
  }

  /**
   * A further request was sent to agencies that owe something in a step: with its own deadline,
   * with a message from the business unit (stored as an answer), or as a reminder.
   *
   * @param by the deadline; empty if unchanged
   * @param again whether it is a reminder
   */
  record AgenciesAsked(
      String review,
      String step,
      Set<String> agencies,
      Optional<LocalDate> by,
      boolean again,
      Map<String, Value> answers)
      implements JournalEvent {
    /** The answer key for the message. */
    public static final String WORDS = "words";

    public AgenciesAsked {
      agencies = Set.copyOf(agencies);
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AgenciesAsked(review, step, agencies, by, again, other);
    }
  }

  /**
   * A notice was sent by email. The step is complete once the email has gone to every recipient.
   *
   * @param to the recipients
   */
  record NoticeSent(String review, String step, Set<PersonId> to)
      implements JournalEvent, StepEvent {
    public NoticeSent {
      to = Set.copyOf(to);
    }
  }

  /**
   * A duty was completed.
   *
   * @param agency the agency that owed it, if each involved agency owes one
   * @param answer the outcome, if the framework lists outcomes (a return, nothing held, not
   *     involved)
   * @param writtenBy the author, if a colleague had to approve and submit it
   * @param notice the sequence number of the entry that sent it, for an emailed notice
   */
  record StepDone(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers,
      Optional<PersonId> writtenBy,
      Optional<Long> notice)
      implements JournalEvent, StepEvent {
    public StepDone {
      answers = Map.copyOf(answers);
    }

    /** Creates the event for a duty that was not completed by email. */
    public StepDone(
        String review,
        String step,
        Optional<String> agency,
        Optional<String> answer,
        Map<String, Value> answers,
        Optional<PersonId> writtenBy) {
      this(review, step, agency, answer, answers, writtenBy, Optional.empty());
    }

    /**
     * Creates the event for a notice emailed to all its recipients by the entry with this sequence
     * number.
     */
    public static StepDone byMail(String review, String step, long notice) {
      return new StepDone(
          review,
          step,
          Optional.empty(),
          Optional.empty(),
          Map.of(),
          Optional.empty(),
          Optional.of(notice));
    }

    /** Creates the event for a duty that needed no approval. */
    public StepDone(
        String review,
        String step,
        Optional<String> agency,
        Optional<String> answer,
        Map<String, Value> answers) {
      this(review, step, agency, answer, answers, Optional.empty());
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new StepDone(review, step, agency, answer, other, writtenBy, notice);
    }
  }

  /** A meeting was scheduled to make a decision. The date may be in the future. */
  record SittingPlanned(
      String review,
      String step,
      String body,
      String meeting,
      String item,
      EventTime on,
      Map<String, Value> answers)
      implements JournalEvent, StepEvent {
    public SittingPlanned {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new SittingPlanned(review, step, body, meeting, item, on, other);
    }
  }

  /** A date was planned for a step, possibly in the future. The latest plan applies. */
  record DayPlanned(String review, String step, EventTime on) implements JournalEvent, StepEvent {}

  /**
   * A decision was made.
   *
   * @param sitting the sitting, if a body decided
   * @param adopts the sequence number of an earlier report without effect that this decision adopts
   */
  record DecisionMade(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts)
      implements JournalEvent, StepEvent {
    public DecisionMade {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DecisionMade(review, step, option, other, sitting, adopts);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * An endorser responded: agreed, challenged, endorsed or accepted.
   *
   * @param sitting the sitting, if a body responded at a meeting
   */
  record EndorsementGiven(
      String review,
      String step,
      String outcome,
      Map<String, Value> answers,
      Optional<Sitting> sitting)
      implements JournalEvent, StepEvent {
    public EndorsementGiven {
      answers = Map.copyOf(answers);
    }

    /** Creates an endorsement given outside a meeting. */
    public EndorsementGiven(
        String review, String step, String outcome, Map<String, Value> answers) {
      this(review, step, outcome, answers, Optional.empty());
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new EndorsementGiven(review, step, outcome, other, sitting);
    }
  }

  /** A deadline was extended to the end of this day. */
  record Extended(
      String review, String step, String rule, LocalDate until, Map<String, Value> answers)
      implements JournalEvent, StepEvent {
    public Extended {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Extended(review, step, rule, until, other);
    }
  }

  /** The decision makers disagree, so the question enters the escalation path. */
  record DisagreementRaised(
      String review, String step, Map<String, Value> answers, Optional<Sitting> sitting)
      implements JournalEvent, StepEvent {
    public DisagreementRaised {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DisagreementRaised(review, step, other, sitting);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * The question was escalated to the next level.
   *
   * @param rung the level reached, starting at 1
   * @param sitting the sitting at which a body escalated it; empty if there was no meeting
   */
  record DisagreementEscalated(
      String review, String step, int rung, Map<String, Value> answers, Optional<Sitting> sitting)
      implements JournalEvent, StepEvent {
    public DisagreementEscalated {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DisagreementEscalated(review, step, rung, other, sitting);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * The current escalation level settled the question, and its option becomes the decision.
   *
   * @param sitting the sitting, if a body settled it; empty in entries written before bodies
   *     settled at meetings
   * @param adopts the sequence number of an earlier report without effect that this settlement
   *     adopts
   */
  record DisagreementSettled(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts)
      implements JournalEvent, StepEvent {
    public DisagreementSettled {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DisagreementSettled(review, step, option, other, sitting, adopts);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * An earlier entry was corrected.
   *
   * @param place the sequence number of that entry
   * @param field the answer replaced, {@code happened} for the event time, or {@code withdrawn}
   */
  record Corrected(long place, String field, Map<String, Value> answers) implements JournalEvent {
    /** The field name for a correction of the event time. */
    public static final String HAPPENED = "happened";

    /** The field name for a correction stating that the event never happened. */
    public static final String WITHDRAWN = "withdrawn";

    public Corrected {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Corrected(place, field, other);
    }
  }

  /**
   * One erased personal value.
   *
   * @param place the sequence number of the entry that holds its hash
   * @param field the id of the answer
   * @param value the id of the value
   */
  record Erasure(long place, String field, String value) {}

  /**
   * Personal values of this journal were lawfully and permanently erased. The answers give the
   * reason and can be erased in turn.
   */
  record ValuesErased(List<Erasure> erased, Map<String, Value> answers) implements JournalEvent {
    /**
     * The answer that counts the drafts erased with them. Drafts are stored outside the journal.
     */
    public static final String DRAFTS = "drafts-erased";

    public ValuesErased {
      erased = List.copyOf(erased);
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ValuesErased(erased, other);
    }
  }

  /** The attendance behind a decision in this case was corrected in the body's journal. */
  record AttendanceCorrected(
      String review, String step, String body, String meeting, String item, Sitting sitting)
      implements JournalEvent, StepEvent {}

  /** A scrutineer's note on a case. It is not binding, but a challenge expects a response. */
  record ScrutinyNoted(Note note, Map<String, Value> answers) implements JournalEvent {
    /** The answer key for the text of a note or of a response to one. */
    public static final String TEXT = "text";

    /** The kind of note. */
    public enum Note {
      OBSERVATION,
      CHALLENGE,
      FINDING
    }

    public ScrutinyNoted {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ScrutinyNoted(note, other);
    }
  }

  /**
   * A scrutineer's challenge was answered.
   *
   * @param place the sequence number of the challenge
   */
  record ChallengeAnswered(long place, Map<String, Value> answers) implements JournalEvent {
    public ChallengeAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ChallengeAnswered(place, other);
    }
  }

  /**
   * One member approved a proposed act of their body. It takes effect once as many members have
   * approved as the body's rule requires.
   *
   * @param to the outcome, the option, or the rule of the deadline to extend
   * @param until the new deadline for an extension; otherwise empty
   */
  record Agreed(
      String review,
      String step,
      Act act,
      String to,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements JournalEvent, StepEvent {
    /** The proposed act. */
    public enum Act {
      ENDORSE,
      EXTEND,
      SETTLE
    }

    public Agreed {
      answers = Map.copyOf(answers);
    }

    /** Creates a member's approval of this endorsement. */
    public static Agreed to(EndorsementGiven endorsementGiven) {
      return new Agreed(
          endorsementGiven.review(),
          endorsementGiven.step(),
          Act.ENDORSE,
          endorsementGiven.outcome(),
          Optional.empty(),
          endorsementGiven.answers());
    }

    /** Creates a member's approval of this extension. */
    public static Agreed to(Extended extended) {
      return new Agreed(
          extended.review(),
          extended.step(),
          Act.EXTEND,
          extended.rule(),
          Optional.of(extended.until()),
          extended.answers());
    }

    /** Creates a member's approval of this settlement. */
    public static Agreed to(DisagreementSettled disagreementSettled) {
      return new Agreed(
          disagreementSettled.review(),
          disagreementSettled.step(),
          Act.SETTLE,
          disagreementSettled.option(),
          Optional.empty(),
          disagreementSettled.answers());
    }

    /**
     * Returns the event to record once enough members have approved. Empty for a grant without a
     * date.
     */
    public Optional<JournalEvent> said() {
      return switch (act) {
        case ENDORSE -> Optional.of(new EndorsementGiven(review, step, to, answers));
        case EXTEND -> until.map(day -> new Extended(review, step, to, day, answers));
        case SETTLE ->
            Optional.of(
                new DisagreementSettled(
                    review, step, to, answers, Optional.empty(), Optional.empty()));
      };
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Agreed(review, step, act, to, until, other);
    }
  }

  /**
   * A user stated whether the record of a meeting is correct. From the meeting's chair or the
   * business unit, this confirms what a member recorded.
   *
   * @param place the sequence number of the entry based on the meeting
   */
  record RecordAnswered(long place, Answer answer, Map<String, Value> answers)
      implements JournalEvent {
    /** The user's response. */
    public enum Answer {
      RIGHT,
      /** Confirmed by the meeting's chair or the business unit, so the record takes effect. */
      CONFIRMED,
      /** The user is recorded as present but did not attend. */
      NOT_THERE,
      /** The user voted differently or did not agree. */
      VOTED_OTHERWISE
    }

    public RecordAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new RecordAnswered(place, answer, other);
    }
  }

  /** A meeting scheduled for this decision will no longer take it, which cancels the plan. */
  record SittingCalledOff(String review, String step, String body, String meeting, String item)
      implements JournalEvent, StepEvent {}

  /**
   * The case was opened by mistake. It stays in the audit trail, but nothing more is due.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  record CaseSetAside(Optional<String> instead, Map<String, Value> answers)
      implements JournalEvent {
    public CaseSetAside {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new CaseSetAside(instead, other);
    }
  }

  /**
   * The case was migrated to another framework version. Existing entries keep their verdicts; open
   * work is calculated with the new version.
   *
   * @param version the new version
   * @param reviews the reviews that were open; ended reviews keep the version they ended under
   */
  record GoesByVersion(int version, Set<String> reviews) implements JournalEvent {
    public GoesByVersion {
      reviews = Set.copyOf(reviews);
    }
  }

  /**
   * A file was attached to the case or to one of its steps.
   *
   * @param review the step's review; empty for the case as a whole
   * @param agency the agency that owns the file, if each involved agency owes a response
   */
  record FileAttached(
      Optional<String> review,
      Optional<String> step,
      Optional<String> agency,
      AttachedFile file,
      Map<String, Value> answers)
      implements JournalEvent {
    public FileAttached {
      answers = Map.copyOf(answers);
    }

    /** Returns the step that the file belongs to, if any. */
    public Optional<ReviewStepKey> of() {
      return review.flatMap(reviewId -> step.map(stepId -> new ReviewStepKey(reviewId, stepId)));
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }

    /** Returns a copy with all file details withheld. */
    public FileAttached withheld() {
      return new FileAttached(review, step, agency, AttachedFile.withheld(), Map.of());
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new FileAttached(review, step, agency, file, other);
    }
  }

  // --- Case journal: recommendations and actions ---

  /**
   * A review made a recommendation.
   *
   * @param recommendation its id within the case
   * @param step the step it came from; empty if it came from no framework step
   */
  record Recommended(
      String recommendation, String review, Optional<String> step, Map<String, Value> answers)
      implements JournalEvent {
    /** The answer key for the action's description. */
    public static final String TEXT = "what-is-recommended";

    public Recommended {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Recommended(recommendation, review, step, other);
    }
  }

  /**
   * An action was agreed, with an agency and a deadline.
   *
   * @param action its id within the case
   * @param step the step it came from; empty if it came from no framework step
   * @param recommendation the recommendation it addresses
   * @param person the assignee; empty if the agency is to choose
   * @param by the deadline
   */
  record ActionAgreed(
      String action,
      String review,
      Optional<String> step,
      Optional<String> recommendation,
      String agency,
      Optional<PersonId> person,
      LocalDate by,
      Map<String, Value> answers)
      implements JournalEvent, ActionEvent {
    /** The answer key for the action's description. */
    public static final String TEXT = "what-is-to-be-done";

    public ActionAgreed {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionAgreed(action, review, step, recommendation, agency, person, by, other);
    }
  }

  /** Progress on an action was reported. The answer describes what was done and its impact. */
  record ActionReported(String action, Progress progress, Map<String, Value> answers)
      implements JournalEvent, ActionEvent {
    /** The answer key for the report's text. */
    public static final String TEXT = "what-was-done";

    /** The reported status. */
    public enum Progress {
      UNDER_WAY,
      DONE,
      CANNOT
    }

    public ActionReported {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionReported(action, progress, other);
    }
  }

  /** An action's agency, assignee or deadline was changed to these values. */
  record ActionChanged(
      String action,
      String agency,
      Optional<PersonId> person,
      LocalDate by,
      Map<String, Value> answers)
      implements JournalEvent, ActionEvent {
    public ActionChanged {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionChanged(action, agency, person, by, other);
    }
  }

  /** The report on an action was accepted, or the action was reopened. */
  record ActionAnswered(String action, boolean accepted, Map<String, Value> answers)
      implements JournalEvent, ActionEvent {
    public ActionAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionAnswered(action, accepted, other);
    }
  }

  /** The owners of these actions were sent a reminder. */
  record ActionsReminded(Set<String> actions) implements JournalEvent {
    public ActionsReminded {
      actions = Set.copyOf(actions);
    }
  }

  // --- Case journal: access ---

  /**
   * A person now represents an agency in this case and so has access to it.
   *
   * @param contact whether they are the agency's contact, who nominates its other representatives
   */
  record TakesPart(String agency, PersonId person, boolean contact) implements JournalEvent {}

  /** A person no longer represents an agency in this case. */
  record TakesPartNoLonger(String agency, PersonId person) implements JournalEvent {}

  /** A person has a conflict of interest and loses access to the case, whatever their roles. */
  record ConflictDeclared(PersonId person, Map<String, Value> answers) implements JournalEvent {
    public ConflictDeclared {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ConflictDeclared(person, other);
    }
  }

  /** A declared conflict of interest has ended. */
  record ConflictEnded(PersonId person, Map<String, Value> answers) implements JournalEvent {
    public ConflictEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ConflictEnded(person, other);
    }
  }

  /**
   * A person made the declarations that the framework requires before papers are shown, identified
   * by their framework ids.
   */
  record DeclarationsMade(PersonId person, Set<String> declarations) implements JournalEvent {
    public DeclarationsMade {
      declarations = Set.copyOf(declarations);
    }
  }

  /** A person requested access to the case. The reason is a personal value. */
  record AccessAsked(PersonId person, Map<String, Value> answers) implements JournalEvent {
    public AccessAsked {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AccessAsked(person, other);
    }
  }

  /**
   * Access was granted up to and including this day (Europe/London). No entry records its expiry.
   */
  record AccessGiven(PersonId person, LocalDate until, Map<String, Value> answers)
      implements JournalEvent {
    public AccessGiven {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AccessGiven(person, until, other);
    }
  }

  /** An access request was refused. */
  record AccessRefused(PersonId person, Map<String, Value> answers) implements JournalEvent {
    public AccessRefused {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AccessRefused(person, other);
    }
  }

  /**
   * One member approved a response of their body to an access request. It takes effect once as many
   * members have approved as the body's rule requires.
   *
   * @param until the last day of access for a grant; otherwise empty
   */
  record AnswerAgreed(
      PersonId person, Reply act, Optional<LocalDate> until, Map<String, Value> answers)
      implements JournalEvent {
    /** The proposed response to the request. */
    public enum Reply {
      GIVE,
      REFUSE,
      /** Revoke access that was granted. */
      END
    }

    public AnswerAgreed {
      until = act == Reply.GIVE ? until : Optional.empty();
      answers = Map.copyOf(answers);
    }

    /**
     * Returns the event to record once enough members have approved. Empty for a grant without a
     * date.
     */
    public Optional<JournalEvent> said() {
      return switch (act) {
        case GIVE -> until.map(day -> new AccessGiven(person, day, answers));
        case REFUSE -> Optional.of(new AccessRefused(person, answers));
        case END -> Optional.of(new AccessEnded(person, answers));
      };
    }

    /** Returns whether both propose the same response, ignoring the reasons given. */
    public boolean isSame(AnswerAgreed other) {
      return withAnswers(other.answers()).equals(other);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AnswerAgreed(person, act, until, other);
    }
  }

  /** Access was revoked before its last day. */
  record AccessEnded(PersonId person, Map<String, Value> answers) implements JournalEvent {
    public AccessEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AccessEnded(person, other);
    }
  }

  // --- Any journal: retention ---

  /** A retention event for one record: a case, a body's meeting or a person. */
  sealed interface OfRecord permits HoldPlaced, HoldLifted, RetentionEnded {
    /** The answer key for the reason. */
    String REASON = "reason";

    /** Returns the meeting, for an event in a body's journal. */
    Optional<String> meeting();

    /** Returns the person, for an event in a partnership's journal. */
    Optional<PersonId> person();
  }

  /** A hold was placed. Nothing in the record is erased until it is lifted. */
  record HoldPlaced(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements JournalEvent, OfRecord {
    public HoldPlaced {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new HoldPlaced(meeting, person, other);
    }
  }

  /** The hold on the record was lifted. */
  record HoldLifted(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements JournalEvent, OfRecord {
    public HoldLifted {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new HoldLifted(meeting, person, other);
    }
  }

  /** The record's retention period ended. The next entry erases its personal data. */
  record RetentionEnded(Optional<String> meeting, Optional<PersonId> person)
      implements JournalEvent, OfRecord {}

  // --- Body journal ---

  /** A meeting was called. */
  record MeetingCalled(String meeting, EventTime startsAt, MeetingMode mode)
      implements JournalEvent {}

  /** A meeting was rescheduled. */
  record MeetingMoved(String meeting, EventTime startsAt) implements JournalEvent {}

  /** A meeting was cancelled. */
  record MeetingCalledOff(String meeting, Map<String, Value> answers) implements JournalEvent {
    public MeetingCalledOff {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new MeetingCalledOff(meeting, other);
    }
  }

  /**
   * A meeting's online joining link was set. The URL is the answer {@link #LINK}; "not known"
   * removes it.
   */
  record MeetingLinked(String meeting, Map<String, Value> answers) implements JournalEvent {
    /** The answer key for the URL. */
    public static final String LINK = "link";

    public MeetingLinked {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new MeetingLinked(meeting, other);
    }
  }

  /**
   * An invitee said whether they will attend.
   *
   * @param deputy the person attending in their place
   */
  record MeetingAnswered(String meeting, PersonId person, boolean comes, Optional<PersonId> deputy)
      implements JournalEvent {}

  /**
   * Minutes were sent to the meeting's chair. They reflect the journal as it was at that time; the
   * answers hold the additional text, by section.
   */
  record MinutesSent(String meeting, PersonId chair, Map<String, Value> answers)
      implements JournalEvent {
    public MinutesSent {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new MinutesSent(meeting, chair, other);
    }
  }

  /**
   * The chair confirmed the minutes or returned them with a comment.
   *
   * @param place the sequence number of the entry that sent them
   * @param hash that entry's hash, in hex
   */
  record MinutesAnswered(
      String meeting, long place, String hash, boolean confirmed, Map<String, Value> answers)
      implements JournalEvent {
    /** The answer key for the comment. */
    public static final String REASON = "reason";

    public MinutesAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new MinutesAnswered(meeting, place, hash, confirmed, other);
    }
  }

  /** A case was added to the agenda, by reference only. */
  record ItemListed(String meeting, String item, String caseId, String review, String step)
      implements JournalEvent {}

  /** A file was attached to a meeting. */
  record MeetingFileAttached(String meeting, AttachedFile file, Map<String, Value> answers)
      implements JournalEvent {
    public MeetingFileAttached {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new MeetingFileAttached(meeting, file, other);
    }
  }

  /** A person joined the meeting. */
  record Arrived(
      String meeting,
      PersonId person,
      Optional<String> agency,
      Optional<String> seat,
      AttendanceClass as,
      MeetingMode mode)
      implements JournalEvent {}

  /** A person left the meeting. */
  record Departed(String meeting, PersonId person) implements JournalEvent {}

  /** An attendee took the chair. */
  record ChairTaken(String meeting, PersonId person) implements JournalEvent {}

  /** A person declared an interest in an item and takes no part in it. */
  record InterestDeclared(String meeting, String item, PersonId person) implements JournalEvent {}

  /**
   * A duty outside any one review was completed.
   *
   * @param duty its id in the framework
   * @param answers the outcome
   */
  record DutyDone(String duty, Map<String, Value> answers) implements JournalEvent {
    /** The answer key for the outcome. */
    public static final String NOTE = "note";

    public DutyDone {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DutyDone(duty, other);
    }
  }

  /** A person was invited to one item. They can see only that item, until it is concluded. */
  record Invited(String meeting, String item, PersonId person) implements JournalEvent {}

  /** A person's invitation to an item was withdrawn. */
  record InvitationEnded(String meeting, String item, PersonId person) implements JournalEvent {}

  /** An item was decided or escalated. The details are in the case's journal. */
  record ItemConcluded(String meeting, String item, String option) implements JournalEvent {}

  // --- Partnership journal ---

  /**
   * A person was added, or their name or work email address changed. Both are answers ({@link
   * #NAME} and {@link #ADDRESS}), so they are stored outside the journal. An omitted address leaves
   * the previous one unchanged.
   */
  record PersonNamed(PersonId person, Map<String, Value> answers) implements JournalEvent {
    /** The answer key for the name. */
    public static final String NAME = "name";

    /** The answer key for the work email address; "not known" removes it. */
    public static final String ADDRESS = "address";

    public PersonNamed {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new PersonNamed(person, other);
    }
  }

  /**
   * A person with a locally assigned id was invited to join. Inviting them again invalidates the
   * previous link.
   */
  record PersonInvited(PersonId person) implements JournalEvent {}

  /**
   * An invitation was accepted. Everything recorded for the invited id now applies to the id that
   * the person signs in with.
   */
  record InvitationAccepted(PersonId invited, PersonId person) implements JournalEvent {}

  /** A pending invitation was withdrawn, and the invitee is to have no roles. */
  record InvitationWithdrawn(PersonId person) implements JournalEvent {}

  /**
   * An account followed an invitation link without proving that it has the invited address. It has
   * no access unless the business unit confirms it. Its name and address are answers, so that they
   * can be erased; either is absent if the identity provider did not supply it.
   *
   * @param person the account
   * @param verified whether the identity provider has verified the account's address
   */
  record AccountConfirmationRequested(
      PersonId invited, PersonId person, boolean verified, Map<String, Value> answers)
      implements JournalEvent {
    /** The answer that holds the name on the account. */
    public static final String NAME = "account-name";

    /** The answer that holds the account's email address. */
    public static final String ADDRESS = "account-address";

    public AccountConfirmationRequested {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AccountConfirmationRequested(invited, person, verified, other);
    }
  }

  /**
   * The business unit confirmed that an account belongs to the invited person.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  record AccountConfirmed(long request) implements JournalEvent {}

  /**
   * The business unit declined an account that followed an invitation link.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  record AccountDeclined(long request) implements JournalEvent {}

  /**
   * A person's telephone number and cover arrangements, replacing any earlier ones. All are
   * answers, so they are stored outside the journal.
   */
  record HowToReach(PersonId person, Map<String, Value> answers) implements JournalEvent {
    /** The answer key for the telephone number. */
    public static final String TELEPHONE = "telephone";

    /** The answer key for the id of the person providing cover. */
    public static final String COVERED_BY = "covered-by";

    /** The answer key for the first day of cover. */
    public static final String COVERED_FROM = "covered-from";

    /** The answer key for the last day of cover. */
    public static final String COVERED_UNTIL = "covered-until";

    public HowToReach {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new HowToReach(person, other);
    }
  }

  /**
   * A person was appointed to a role for an agency, from a past or future date.
   *
   * @param appointment the id that later entries refer to
   * @param until the last day, inclusive; empty if open-ended
   * @param answers the declarations made about the person
   */
  record Appointed(
      String appointment,
      PersonId person,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements JournalEvent {
    public Appointed {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Appointed(appointment, person, agency, holding, from, until, other);
    }
  }

  /**
   * An appointment was ended early.
   *
   * @param until the last day, inclusive
   * @param atOnce whether the person loses its permissions as soon as this is recorded
   * @param because the reason code
   */
  record AppointmentEnded(
      String appointment,
      LocalDate until,
      boolean atOnce,
      Because because,
      Map<String, Value> answers)
      implements JournalEvent {
    /** The reason an appointment ended. Any further explanation is an answer. */
    public enum Because {
      /** The person no longer works for the agency. */
      LEFT,
      /** The person moved to other duties. */
      MOVED,
      /** The term of appointment is over. */
      TERM_OVER,
      /** The person resigned. */
      STOOD_DOWN,
      /** The person is no longer allowed to hold the role. */
      REMOVED,
      OTHER
    }

    public AppointmentEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new AppointmentEnded(appointment, until, atOnce, because, other);
    }
  }

  /**
   * A scrutineer drew a sample of cases for an audit. The event has everything needed to reproduce
   * the draw.
   *
   * @param seed the seed that determined the order, as given
   * @param size the number of cases requested
   * @param concept the kind of review, in shared terms; empty means any
   * @param from the first referral date included
   * @param to the last referral date included
   * @param population the number of eligible cases
   * @param populationHash the SHA-256 of their references in order, each followed by a newline, in
   *     hex
   * @param drawn the references of the sampled cases, in draw order
   */
  record SampleDrawn(
      String seed,
      int size,
      Optional<String> concept,
      LocalDate from,
      LocalDate to,
      int population,
      String populationHash,
      List<String> drawn)
      implements JournalEvent {
    /** The components that are withheld together. */
    public static final Set<String> FIGURES = Set.of("size", "population", "populationHash");

    public SampleDrawn {
      drawn = List.copyOf(drawn);
    }

    /**
     * Returns a copy with only these cases and with {@link #FIGURES} zeroed or blank, for a user
     * who may not know how many other cases exist.
     */
    public SampleDrawn withholding(List<String> shown) {
      return new SampleDrawn(seed, 0, concept, from, to, 0, "", shown);
    }

    /**
     * Returns whether the figures are withheld. A recorded sample always has a population, so a
     * blank hash is unambiguous.
     */
    public boolean withheld() {
      return populationHash.isEmpty();
    }
  }

  /**
   * A policy version was submitted for approval.
   *
   * @param from its proposed effective date
   * @param text the SHA-256 of the text to be published, in hex
   * @param writers all authors of the draft, none of whom may approve it
   */
  record PolicySent(int version, LocalDate from, String text, Set<PersonId> writers)
      implements JournalEvent {
    public PolicySent {
      writers = Set.copyOf(writers);
    }
  }

  /** The policy text with exactly this hash was approved, and so published. */
  record PolicyApproved(int version, String text) implements JournalEvent {}

  /** A submitted policy was returned for changes. The reason is the answer {@link #REASON}. */
  record PolicyReturned(int version, String text, Map<String, Value> answers)
      implements JournalEvent {
    /** The answer key for the reason. */
    public static final String REASON = "reason";

    public PolicyReturned {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new PolicyReturned(version, text, other);
    }
  }

  /** A published version was withdrawn before its effective date. The reason is an answer. */
  record PolicyWithdrawn(int version, String text, Map<String, Value> answers)
      implements JournalEvent {
    public PolicyWithdrawn {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new PolicyWithdrawn(version, text, other);
    }
  }

  /**
   * The partnership confirmed the interpretation of a rule whose source is unclear.
   *
   * @param reading the interpretation, as worded in the policy on that day
   */
  record ReadingConfirmed(String rule, String reading) implements JournalEvent {}

  /**
   * A webhook for case changes was switched on or off.
   *
   * @param callback the webhook's id
   * @param server its host name
   * @param kinds the changes it subscribes to, as {@link ChangeKind} codes
   */
  record ProgramTold(String callback, String server, Set<String> kinds, boolean told)
      implements JournalEvent {
    public ProgramTold {
      kinds = Set.copyOf(kinds);
    }
  }

  /**
   * The database was restored from a backup, losing any signed entries recorded after it.
   *
   * @param restore the id of the restore
   * @param backup when the backup was made
   * @param kept the counter of the last signed tree head in the backup
   * @param lost the counter of the last head not in the backup; 0 if none was known
   * @param hash that head's hash, which distinguishes old copies of the heads from forged ones
   */
  record DatabaseRestored(String restore, Instant backup, long kept, long lost, String hash)
      implements JournalEvent {}

  /**
   * Days were marked as non-working, for an office closure or a proclaimed holiday.
   *
   * @param until the last day
   * @param name the reason, shown to all users beside each date it moves; never personal data
   */
  record DaysClosed(LocalDate from, LocalDate until, String name) implements JournalEvent {}

  /**
   * Closed days became working days again.
   *
   * @param place the sequence number of the entry that closed them
   * @param clears whether the change would clear an overdue item
   */
  record DaysOpened(long place, boolean clears, Map<String, Value> answers)
      implements JournalEvent {
    public DaysOpened {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DaysOpened(place, clears, other);
    }
  }

  /**
   * A second person approved or rejected a pending calendar change.
   *
   * @param place the sequence number of the pending entry
   */
  record DaysAnswered(long place, boolean agreed, Map<String, Value> answers)
      implements JournalEvent {
    public DaysAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new DaysAnswered(place, agreed, other);
    }
  }
}
