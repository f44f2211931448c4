package org.candour.journal;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.AttendanceClass;
import org.candour.body.Mode;
import org.candour.body.appointment.Holding;
import org.candour.criteria.Value;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * What an entry says happened. It names steps, options, facts and reviews by id only; free answers
 * are values that the one write path turns into commitments where they are personal. This file is
 * the whole vocabulary of the record.
 */
public sealed interface Happening {
  /** Answers it carries, by field id. */
  default Map<String, Value> answers() {
    return Map.of();
  }

  /** The same with these answers: how personal values are put in and taken out. */
  default Happening answering(Map<String, Value> answers) {
    return this;
  }

  /** The meeting it rests on, when it was done at one. */
  default Optional<Sitting> restsOn() {
    return Optional.empty();
  }

  /** The file that it attaches, when it attaches one. */
  default Optional<AttachedFile> attaches() {
    return Optional.empty();
  }

  // --- in the journal of a case ---

  /** A case begins: an incident and its subjects. */
  record CaseOpened(String reference) implements Happening {}

  /** Facts became known, or are said to be not known. */
  record FactsRecorded(Map<String, Value> answers) implements Happening {
    public FactsRecorded {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new FactsRecorded(other);
    }
  }

  /**
   * A referral was received and a review of this type began. Its happened time is the receipt of
   * the referral.
   */
  record ReviewOpened(String review, String type, String agency, Map<String, Value> answers)
      implements Happening {
    public ReviewOpened {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ReviewOpened(review, type, agency, other);
    }
  }

  /** These agencies are asked for what they hold. */
  record AgenciesNamed(String review, Set<String> agencies) implements Happening {
    public AgenciesNamed {
      agencies = Set.copyOf(agencies);
    }
  }

  /**
   * Agencies that owe something in a step were asked for it besides: by a day of their own, with
   * words of the business unit, which are an answer, or once more.
   *
   * @param by the last day; empty: as before
   * @param again whether it reminds them
   */
  record AgenciesAsked(
      String review,
      String step,
      Set<String> agencies,
      Optional<LocalDate> by,
      boolean again,
      Map<String, Value> answers)
      implements Happening {
    /** The answer that holds the words. */
    public static final String WORDS = "words";

    public AgenciesAsked {
      agencies = Set.copyOf(agencies);
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AgenciesAsked(review, step, agencies, by, again, other);
    }
  }

  /**
   * A notice was sent by mail. The step is done once the mail has gone to all of them.
   *
   * @param to whom it goes
   */
  record NoticeSent(String review, String step, Set<PersonId> to) implements Happening, OnStep {
    public NoticeSent {
      to = Set.copyOf(to);
    }
  }

  /**
   * A duty was done.
   *
   * @param agency whose duty, where each involved agency owes one
   * @param answer how, where the framework lists the answers (a return, nothing held, not involved)
   * @param writtenBy who wrote it, where somebody else of the agency had to agree and sent it
   * @param notice the place of the entry that sent it, where it is a notice that went by mail
   */
  record StepDone(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers,
      Optional<PersonId> writtenBy,
      Optional<Long> notice)
      implements Happening, OnStep {
    public StepDone {
      answers = Map.copyOf(answers);
    }

    /** A duty that was done by no mail. */
    public StepDone(
        String review,
        String step,
        Optional<String> agency,
        Optional<String> answer,
        Map<String, Value> answers,
        Optional<PersonId> writtenBy) {
      this(review, step, agency, answer, answers, writtenBy, Optional.empty());
    }

    /** A notice that went by mail to everybody it goes to, sent by the entry at this place. */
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

    /** A duty to which nobody else had to agree. */
    public StepDone(
        String review,
        String step,
        Optional<String> agency,
        Optional<String> answer,
        Map<String, Value> answers) {
      this(review, step, agency, answer, answers, Optional.empty());
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new StepDone(review, step, agency, answer, other, writtenBy, notice);
    }
  }

  /** A meeting that is to decide was set for a day: a plan, which may lie ahead. */
  record SittingPlanned(
      String review,
      String step,
      String body,
      String meeting,
      String item,
      When on,
      Map<String, Value> answers)
      implements Happening, OnStep {
    public SittingPlanned {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new SittingPlanned(review, step, body, meeting, item, on, other);
    }
  }

  /**
   * A day was set on which a step is to be done: a plan, which may lie ahead. The last one counts.
   */
  record DayPlanned(String review, String step, When on) implements Happening, OnStep {}

  /**
   * A decision.
   *
   * @param sitting the meeting it rests on, when a body decided
   * @param adopts the place of an earlier report without effect that this decision adopts
   */
  record DecisionMade(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts)
      implements Happening, OnStep {
    public DecisionMade {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DecisionMade(review, step, option, other, sitting, adopts);
    }

    @Override
    public Optional<Sitting> restsOn() {
      return sitting;
    }
  }

  /**
   * An endorser answered: agreed, challenged, endorsed, accepted.
   *
   * @param sitting the meeting it rests on, when a body answered at one
   */
  record EndorsementGiven(
      String review,
      String step,
      String outcome,
      Map<String, Value> answers,
      Optional<Sitting> sitting)
      implements Happening, OnStep {
    public EndorsementGiven {
      answers = Map.copyOf(answers);
    }

    /** An answer that rests on no meeting. */
    public EndorsementGiven(
        String review, String step, String outcome, Map<String, Value> answers) {
      this(review, step, outcome, answers, Optional.empty());
    }

    @Override
    public Optional<Sitting> restsOn() {
      return sitting;
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new EndorsementGiven(review, step, outcome, other, sitting);
    }
  }

  /** A time limit was extended to the end of this day. */
  record Extended(
      String review, String step, String rule, LocalDate until, Map<String, Value> answers)
      implements Happening, OnStep {
    public Extended {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new Extended(review, step, rule, until, other);
    }
  }

  /** Those who are to decide do not agree: the question goes up the ladder. */
  record DisagreementRaised(
      String review, String step, Map<String, Value> answers, Optional<Sitting> sitting)
      implements Happening, OnStep {
    public DisagreementRaised {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DisagreementRaised(review, step, other, sitting);
    }

    @Override
    public Optional<Sitting> restsOn() {
      return sitting;
    }
  }

  /**
   * The question went up to the next rung.
   *
   * @param rung the number of the rung it came to, from 1
   * @param sitting the meeting at which a body let it go up; empty when nobody met for it
   */
  record DisagreementEscalated(
      String review, String step, int rung, Map<String, Value> answers, Optional<Sitting> sitting)
      implements Happening, OnStep {
    public DisagreementEscalated {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DisagreementEscalated(review, step, rung, other, sitting);
    }

    @Override
    public Optional<Sitting> restsOn() {
      return sitting;
    }
  }

  /**
   * The rung that the question had reached settled it with this option, which stands as the
   * decision.
   *
   * @param sitting the meeting it rests on, when a body settled it; empty in entries written before
   *     bodies settled at their meetings
   * @param adopts the place of an earlier report without effect that this settlement adopts
   */
  record DisagreementSettled(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts)
      implements Happening, OnStep {
    public DisagreementSettled {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DisagreementSettled(review, step, option, other, sitting, adopts);
    }

    @Override
    public Optional<Sitting> restsOn() {
      return sitting;
    }
  }

  /**
   * An earlier entry was wrong.
   *
   * @param place the entry it corrects
   * @param field the answer it replaces, or {@code happened} for when it happened, or {@code
   *     withdrawn}
   */
  record Corrected(long place, String field, Map<String, Value> answers) implements Happening {
    /** The field name under which a correction replaces when something happened. */
    public static final String HAPPENED = "happened";

    /** The field name under which a correction says that the entry never happened. */
    public static final String WITHDRAWN = "withdrawn";

    public Corrected {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new Corrected(place, field, other);
    }
  }

  /**
   * A personal value that was erased.
   *
   * @param place the entry that commits to it
   * @param field the answer it was
   * @param value its id
   */
  record Erasure(long place, String field, String value) {}

  /**
   * Personal values of this journal were lawfully erased, for good. The answers say why, and may be
   * erased themselves.
   */
  record ValuesErased(List<Erasure> erased, Map<String, Value> answers) implements Happening {
    /**
     * The answer that counts the drafts erased with them. Drafts are stored outside the journal.
     */
    public static final String DRAFTS = "drafts-erased";

    public ValuesErased {
      erased = List.copyOf(erased);
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ValuesErased(erased, other);
    }
  }

  /** An attendance that a decision of this case rests on was corrected in the body's journal. */
  record AttendanceCorrected(
      String review, String step, String body, String meeting, String item, Sitting sitting)
      implements Happening, OnStep {}

  /** What a scrutineer says of a case. It binds nobody; a challenge asks to be answered. */
  record ScrutinyNoted(Note note, Map<String, Value> answers) implements Happening {
    /** The question under which the text of a note, or of an answer to one, is kept. */
    public static final String TEXT = "text";

    /** What sort of note. */
    public enum Note {
      OBSERVATION,
      CHALLENGE,
      FINDING
    }

    public ScrutinyNoted {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ScrutinyNoted(note, other);
    }
  }

  /**
   * A challenge of a scrutineer was answered.
   *
   * @param place the entry of the challenge
   */
  record ChallengeAnswered(long place, Map<String, Value> answers) implements Happening {
    public ChallengeAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ChallengeAnswered(place, other);
    }
  }

  /**
   * A member of a body agreed, for their own part, to what the body is to say. Once as many have as
   * its rule asks, the body has said it.
   *
   * @param to the outcome, the option, or the rule of the limit that is to be longer
   * @param until the day up to which more time is given; empty for everything else
   */
  record Agreed(
      String review,
      String step,
      Act act,
      String to,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements Happening, OnStep {
    /** What the body is to do. */
    public enum Act {
      ENDORSE,
      EXTEND,
      SETTLE
    }

    public Agreed {
      answers = Map.copyOf(answers);
    }

    /** What a member agrees to so that the body gives this answer. */
    public static Agreed to(EndorsementGiven its) {
      return new Agreed(
          its.review(), its.step(), Act.ENDORSE, its.outcome(), Optional.empty(), its.answers());
    }

    /** What a member agrees to so that the body gives this time. */
    public static Agreed to(Extended its) {
      return new Agreed(
          its.review(),
          its.step(),
          Act.EXTEND,
          its.rule(),
          Optional.of(its.until()),
          its.answers());
    }

    /** What a member agrees to so that the body settles it so. */
    public static Agreed to(DisagreementSettled its) {
      return new Agreed(
          its.review(), its.step(), Act.SETTLE, its.option(), Optional.empty(), its.answers());
    }

    /** What the body says once enough have agreed; nothing where a day is missing. */
    public Optional<Happening> said() {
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
    public Happening answering(Map<String, Value> other) {
      return new Agreed(review, step, act, to, until, other);
    }
  }

  /**
   * Somebody says whether what was recorded of a meeting is right. Of the chair of that meeting, or
   * of the business unit, it confirms what a member recorded.
   *
   * @param place the entry that rests on the meeting
   */
  record RecordAnswered(long place, Answer answer, Map<String, Value> answers)
      implements Happening {
    /** What they say of it. */
    public enum Answer {
      RIGHT,
      /** It is right, says the chair of that meeting or the business unit, so that it counts. */
      CONFIRMED,
      /** They are recorded as present, and were not there. */
      NOT_THERE,
      /** Their vote was another, or they did not agree. */
      VOTED_OTHERWISE
    }

    public RecordAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new RecordAnswered(place, answer, other);
    }
  }

  /** A meeting that was to decide is not held for it: what was planned is planned no more. */
  record SittingCalledOff(String review, String step, String body, String meeting, String item)
      implements Happening, OnStep {}

  /**
   * The case was opened by mistake. It stays in the record, and is owed nothing more.
   *
   * @param instead the reference of the case that it was opened beside, when there are two of one
   */
  record CaseSetAside(Optional<String> instead, Map<String, Value> answers) implements Happening {
    public CaseSetAside {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new CaseSetAside(instead, other);
    }
  }

  /**
   * From here on the case goes by another version of the framework. What was judged stays judged by
   * its own; what is open is reckoned by this one.
   *
   * @param version the version it goes by
   * @param reviews those that were open; one that had ended stays with the version it ended by
   */
  record GoesByVersion(int version, Set<String> reviews) implements Happening {
    public GoesByVersion {
      reviews = Set.copyOf(reviews);
    }
  }

  /**
   * A file was attached to the case, or to what is done in one of its steps.
   *
   * @param review the review of that step; empty for the case as a whole
   * @param agency whose file it is, where each involved agency owes an answer
   */
  record FileAttached(
      Optional<String> review,
      Optional<String> step,
      Optional<String> agency,
      AttachedFile file,
      Map<String, Value> answers)
      implements Happening {
    public FileAttached {
      answers = Map.copyOf(answers);
    }

    /** The step that it belongs to. */
    public Optional<StepOf> of() {
      return review.flatMap(its -> step.map(one -> new StepOf(its, one)));
    }

    @Override
    public Optional<AttachedFile> attaches() {
      return Optional.of(file);
    }

    /** The same where nothing of the file is told. */
    public FileAttached withheld() {
      return new FileAttached(review, step, agency, AttachedFile.withheld(), Map.of());
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new FileAttached(review, step, agency, file, other);
    }
  }

  // --- in the journal of a case: what is to change after a review ---

  /**
   * A review recommends something.
   *
   * @param recommendation its id in the case
   * @param step what it came from; empty: nothing that the framework has
   */
  record Recommended(
      String recommendation, String review, Optional<String> step, Map<String, Value> answers)
      implements Happening {
    /** The answer that says what. */
    public static final String TEXT = "what-is-recommended";

    public Recommended {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new Recommended(recommendation, review, step, other);
    }
  }

  /**
   * An agency is to do something by a day.
   *
   * @param action its id in the case
   * @param step what it came from; empty: nothing that the framework has
   * @param recommendation the one that it answers
   * @param person who of the agency is to do it; empty: the agency says who
   * @param by the last day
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
      implements Happening, OnAction {
    /** The answer that says what. */
    public static final String TEXT = "what-is-to-be-done";

    public ActionAgreed {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ActionAgreed(action, review, step, recommendation, agency, person, by, other);
    }
  }

  /** How far an action has come. The answer says what was done, and what has changed by it. */
  record ActionReported(String action, Progress progress, Map<String, Value> answers)
      implements Happening, OnAction {
    /** The answer that says it. */
    public static final String TEXT = "what-was-done";

    /** How far. */
    public enum Progress {
      UNDER_WAY,
      DONE,
      CANNOT
    }

    public ActionReported {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ActionReported(action, progress, other);
    }
  }

  /** From now on an action is of this agency and person, and has this last day. */
  record ActionChanged(
      String action,
      String agency,
      Optional<PersonId> person,
      LocalDate by,
      Map<String, Value> answers)
      implements Happening, OnAction {
    public ActionChanged {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ActionChanged(action, agency, person, by, other);
    }
  }

  /** What was reported of an action was accepted, or it is open again. */
  record ActionAnswered(String action, boolean accepted, Map<String, Value> answers)
      implements Happening, OnAction {
    public ActionAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ActionAnswered(action, accepted, other);
    }
  }

  /** Whoever owes these actions was reminded of them. */
  record ActionsReminded(Set<String> actions) implements Happening {
    public ActionsReminded {
      actions = Set.copyOf(actions);
    }
  }

  // --- in the journal of a case: who may open it ---

  /**
   * Somebody answers for an agency in this case, which opens for them.
   *
   * @param contact whether they are the agency's contact, who names the others
   */
  record TakesPart(String agency, PersonId person, boolean contact) implements Happening {}

  /** Somebody answers for an agency in this case no longer. */
  record TakesPartNoLonger(String agency, PersonId person) implements Happening {}

  /**
   * Somebody has a conflict of interest in the case: from then on it is closed to them, whatever
   * they hold.
   */
  record ConflictDeclared(PersonId person, Map<String, Value> answers) implements Happening {
    public ConflictDeclared {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ConflictDeclared(person, other);
    }
  }

  /** A conflict of interest that was declared has ended. */
  record ConflictEnded(PersonId person, Map<String, Value> answers) implements Happening {
    public ConflictEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new ConflictEnded(person, other);
    }
  }

  /** Somebody declared what the framework asks before papers are shown, by the ids there. */
  record DeclarationsMade(PersonId person, Set<String> declarations) implements Happening {
    public DeclarationsMade {
      declarations = Set.copyOf(declarations);
    }
  }

  /** Somebody asked to open the case. The reason is a personal value. */
  record AccessAsked(PersonId person, Map<String, Value> answers) implements Happening {
    public AccessAsked {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AccessAsked(person, other);
    }
  }

  /** They may, up to and with this day (Europe/London). Then it has expired; no entry says so. */
  record AccessGiven(PersonId person, LocalDate until, Map<String, Value> answers)
      implements Happening {
    public AccessGiven {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AccessGiven(person, until, other);
    }
  }

  /** They may not. */
  record AccessRefused(PersonId person, Map<String, Value> answers) implements Happening {
    public AccessRefused {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AccessRefused(person, other);
    }
  }

  /**
   * A member of a body that answers requests agreed to this answer, for their own part. Once as
   * many have as its rule asks, the body has given it.
   *
   * @param until up to and with what day somebody is to open the case; empty for everything else
   */
  record AnswerAgreed(
      PersonId person, Reply act, Optional<LocalDate> until, Map<String, Value> answers)
      implements Happening {
    /** What is to be said of somebody who asked. */
    public enum Reply {
      GIVE,
      REFUSE,
      /** What was given is to be taken back. */
      END
    }

    public AnswerAgreed {
      until = act == Reply.GIVE ? until : Optional.empty();
      answers = Map.copyOf(answers);
    }

    /** What the body says once enough have agreed; nothing where a day is missing. */
    public Optional<Happening> said() {
      return switch (act) {
        case GIVE -> until.map(day -> new AccessGiven(person, day, answers));
        case REFUSE -> Optional.of(new AccessRefused(person, answers));
        case END -> Optional.of(new AccessEnded(person, answers));
      };
    }

    /** Whether it is to come to the same, for whatever reason. */
    public boolean isSame(AnswerAgreed other) {
      return answering(other.answers()).equals(other);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AnswerAgreed(person, act, until, other);
    }
  }

  /** What was given was taken back before its last day. */
  record AccessEnded(PersonId person, Map<String, Value> answers) implements Happening {
    public AccessEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AccessEnded(person, other);
    }
  }

  // --- in any journal: how long a record is kept ---

  /** What is said of how long a record is kept: the case, a meeting of the body, or a person. */
  sealed interface OfRecord permits HoldPlaced, HoldLifted, RetentionEnded {
    /** The answer that says why. */
    String REASON = "reason";

    /** The meeting, in the journal of a body. */
    Optional<String> meeting();

    /** The person, in the journal of a partnership. */
    Optional<PersonId> person();
  }

  /** Nothing of the record is erased until the hold is lifted. */
  record HoldPlaced(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements Happening, OfRecord {
    public HoldPlaced {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new HoldPlaced(meeting, person, other);
    }
  }

  /** The hold on the record stands no longer. */
  record HoldLifted(Optional<String> meeting, Optional<PersonId> person, Map<String, Value> answers)
      implements Happening, OfRecord {
    public HoldLifted {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new HoldLifted(meeting, person, other);
    }
  }

  /** The record was past its time. The entry after this erases what was personal in it. */
  record RetentionEnded(Optional<String> meeting, Optional<PersonId> person)
      implements Happening, OfRecord {}

  // --- in the journal of a body ---

  /** A meeting was called. */
  record MeetingCalled(String meeting, When startsAt, Mode mode) implements Happening {}

  /** A meeting is to be at another time. */
  record MeetingMoved(String meeting, When startsAt) implements Happening {}

  /** A meeting is not held. */
  record MeetingCalledOff(String meeting, Map<String, Value> answers) implements Happening {
    public MeetingCalledOff {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new MeetingCalledOff(meeting, other);
    }
  }

  /**
   * How people join a meeting online from now on. The address is the answer {@link #LINK}; not
   * known: there is none any more.
   */
  record MeetingLinked(String meeting, Map<String, Value> answers) implements Happening {
    /** The answer that holds the address. */
    public static final String LINK = "link";

    public MeetingLinked {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new MeetingLinked(meeting, other);
    }
  }

  /**
   * Somebody who is invited to a meeting said whether they come.
   *
   * @param deputy who comes in their place
   */
  record MeetingAnswered(String meeting, PersonId person, boolean comes, Optional<PersonId> deputy)
      implements Happening {}

  /**
   * Minutes of a meeting were sent to whoever chaired it. What the record says in them is as it was
   * known then; the answers are what was written besides, by part.
   */
  record MinutesSent(String meeting, PersonId chair, Map<String, Value> answers)
      implements Happening {
    public MinutesSent {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new MinutesSent(meeting, chair, other);
    }
  }

  /**
   * Whoever chaired the meeting confirmed its minutes, or sent them back with a word.
   *
   * @param place the entry that sent them
   * @param hash of that entry, in hex
   */
  record MinutesAnswered(
      String meeting, long place, String hash, boolean confirmed, Map<String, Value> answers)
      implements Happening {
    /** The answer that holds the word. */
    public static final String REASON = "reason";

    public MinutesAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new MinutesAnswered(meeting, place, hash, confirmed, other);
    }
  }

  /** A case is on the agenda, by reference only. */
  record ItemListed(String meeting, String item, String caseId, String review, String step)
      implements Happening {}

  /** A file was attached to a meeting. */
  record MeetingFileAttached(String meeting, AttachedFile file, Map<String, Value> answers)
      implements Happening {
    public MeetingFileAttached {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<AttachedFile> attaches() {
      return Optional.of(file);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new MeetingFileAttached(meeting, file, other);
    }
  }

  /** Somebody came in. */
  record Arrived(
      String meeting,
      PersonId person,
      Optional<String> agency,
      Optional<String> seat,
      AttendanceClass as,
      Mode mode)
      implements Happening {}

  /** Somebody left. */
  record Departed(String meeting, PersonId person) implements Happening {}

  /** Somebody who is there took the chair. */
  record ChairTaken(String meeting, PersonId person) implements Happening {}

  /** Somebody has an interest in an item and takes no part in it. */
  record InterestDeclared(String meeting, String item, PersonId person) implements Happening {}

  /**
   * A duty outside any one review was done.
   *
   * @param duty its id in the framework
   * @param answers what came of it
   */
  record DutyDone(String duty, Map<String, Value> answers) implements Happening {
    /** The answer that says what came of it. */
    public static final String NOTE = "note";

    public DutyDone {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DutyDone(duty, other);
    }
  }

  /** Somebody is invited to one item, and sees that item and no other until it is concluded. */
  record Invited(String meeting, String item, PersonId person) implements Happening {}

  /** They are no longer invited to it. */
  record InvitationEnded(String meeting, String item, PersonId person) implements Happening {}

  /** An item was decided, or went up the ladder; the case's journal says how. */
  record ItemConcluded(String meeting, String item, String option) implements Happening {}

  // --- in the journal of a partnership ---

  /**
   * A person is known here from now on, goes by another name or has another work email address.
   * Name and address are the answers {@link #NAME} and {@link #ADDRESS}, so that they stand apart
   * from the journal. Without an address the one before goes on.
   */
  record PersonNamed(PersonId person, Map<String, Value> answers) implements Happening {
    /** The answer that holds the name. */
    public static final String NAME = "name";

    /** The answer that holds the work email address; not known: there is none any more. */
    public static final String ADDRESS = "address";

    public PersonNamed {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new PersonNamed(person, other);
    }
  }

  /**
   * Somebody who is known here by an id of their own is invited to come in, or is invited once
   * more, which ends the link that they had.
   */
  record PersonInvited(PersonId person) implements Happening {}

  /**
   * Whoever was invited has come in. What was said of them is from now on said of this person, as
   * the sign-in knows them.
   */
  record InvitationAccepted(PersonId invited, PersonId person) implements Happening {}

  /** Somebody who has not come in is no longer invited, and is to hold nothing. */
  record InvitationWithdrawn(PersonId person) implements Happening {}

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
      implements Happening {
    /** The answer that holds the name on the account. */
    public static final String NAME = "account-name";

    /** The answer that holds the account's email address. */
    public static final String ADDRESS = "account-address";

    public AccountConfirmationRequested {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AccountConfirmationRequested(invited, person, verified, other);
    }
  }

  /**
   * The business unit confirmed that an account belongs to the invited person.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  record AccountConfirmed(long request) implements Happening {}

  /**
   * The business unit declined an account that followed an invitation link.
   *
   * @param request the place of the {@link AccountConfirmationRequested} entry
   */
  record AccountDeclined(long request) implements Happening {}

  /**
   * How somebody is reached: their telephone, and who covers for them from when to when. All of it
   * are answers, so that they stand apart from the journal. What was said before counts no more.
   */
  record HowToReach(PersonId person, Map<String, Value> answers) implements Happening {
    /** The answer that holds the telephone number. */
    public static final String TELEPHONE = "telephone";

    /** The answer that holds who covers for them, by the id of the person. */
    public static final String COVERED_BY = "covered-by";

    /** The answer that holds the first day on which they do. */
    public static final String COVERED_FROM = "covered-from";

    /** The answer that holds the last. */
    public static final String COVERED_UNTIL = "covered-until";

    public HowToReach {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new HowToReach(person, other);
    }
  }

  /**
   * A person is to hold something for an agency from a day on, which may lie ahead or have passed.
   *
   * @param appointment its id, by which later entries name it
   * @param until the last day, still held on it; empty while it runs on
   * @param answers what was declared of the person
   */
  record Appointed(
      String appointment,
      PersonId person,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements Happening {
    public Appointed {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new Appointed(appointment, person, agency, holding, from, until, other);
    }
  }

  /**
   * An appointment ends earlier than it would have.
   *
   * @param until the last day, still held on it
   * @param atOnce whether it gives the person nothing more from the moment this was recorded
   * @param because why, as a code
   */
  record AppointmentEnded(
      String appointment,
      LocalDate until,
      boolean atOnce,
      Because because,
      Map<String, Value> answers)
      implements Happening {
    /** Why an appointment ends; what is to be said besides is an answer. */
    public enum Because {
      /** The person no longer works for the agency. */
      LEFT,
      /** The person has other duties now. */
      MOVED,
      /** The time they were appointed for is over. */
      TERM_OVER,
      /** The person gives it up. */
      STOOD_DOWN,
      /** The person may not hold it any longer. */
      REMOVED,
      OTHER
    }

    public AppointmentEnded {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new AppointmentEnded(appointment, until, atOnce, because, other);
    }
  }

  /**
   * A scrutineer drew a sample of cases for an audit. It holds all that is needed to draw it again.
   *
   * @param seed what decided the order, as it was said
   * @param size how many cases were asked for
   * @param concept the kind of review in shared terms; empty: any
   * @param from the first day on which the cases were referred
   * @param to the last such day
   * @param population how many cases there were to draw from
   * @param populationHash SHA-256 over their references, in order, each with an end of line; in hex
   * @param drawn the references of the cases that were drawn, in the order of the draw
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
      implements Happening {
    /** The parts that are withheld together. */
    public static final Set<String> FIGURES = Set.of("size", "population", "populationHash");

    public SampleDrawn {
      drawn = List.copyOf(drawn);
    }

    /**
     * The same with these of its cases, and without what tells how many others there are, for
     * somebody who may not know: every one of {@link #FIGURES} is then zero or without text.
     */
    public SampleDrawn withholding(List<String> shown) {
      return new SampleDrawn(seed, 0, concept, from, to, 0, "", shown);
    }

    /** Whether its figures are withheld; none that was recorded is of no case. */
    public boolean withheld() {
      return populationHash.isEmpty();
    }
  }

  /**
   * A version of the policy was sent for approval.
   *
   * @param from the day from which it is to hold
   * @param text SHA-256 of its text, which is what is published; in hex
   * @param writers everybody who wrote in its draft: none of them approves it
   */
  record PolicySent(int version, LocalDate from, String text, Set<PersonId> writers)
      implements Happening {
    public PolicySent {
      writers = Set.copyOf(writers);
    }
  }

  /** Exactly that text was approved, and so published. */
  record PolicyApproved(int version, String text) implements Happening {}

  /** It was returned to be changed. The reason is the answer {@link #REASON}. */
  record PolicyReturned(int version, String text, Map<String, Value> answers) implements Happening {
    /** The answer that holds the reason. */
    public static final String REASON = "reason";

    public PolicyReturned {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new PolicyReturned(version, text, other);
    }
  }

  /** A published version was withdrawn before its day, with the reason as an answer. */
  record PolicyWithdrawn(int version, String text, Map<String, Value> answers)
      implements Happening {
    public PolicyWithdrawn {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new PolicyWithdrawn(version, text, other);
    }
  }

  /**
   * The partnership confirmed how a rule with an unclear source is read.
   *
   * @param reading the reading, as the policy said it that day
   */
  record ReadingConfirmed(String rule, String reading) implements Happening {}

  /**
   * Another program is told when a case changes, or is told no more.
   *
   * @param callback the id by which the program is known here
   * @param server the name of the server that it is on
   * @param kinds of which changes it is told, by the codes of {@link ChangeKind}
   */
  record ProgramTold(String callback, String server, Set<String> kinds, boolean told)
      implements Happening {
    public ProgramTold {
      kinds = Set.copyOf(kinds);
    }
  }

  /**
   * The database was restored from a backup. What was recorded after the backup and signed is not
   * in the record any more.
   *
   * @param restore the id of the restore
   * @param backup when the backup was made
   * @param kept the counter of the last signed head that was in it
   * @param lost the counter of the last one that was not; 0 where none was known
   * @param hash the hash of that one, by which old copies of the heads are told from made-up ones
   */
  record DatabaseRestored(String restore, Instant backup, long kept, long lost, String hash)
      implements Happening {}

  /**
   * The partnership does not work on these days: its office is closed, or a holiday was proclaimed.
   *
   * @param until the last of them
   * @param name why, as everybody reads it beside each date that moves; never anything personal
   */
  record DaysClosed(LocalDate from, LocalDate until, String name) implements Happening {}

  /**
   * Days that were closed are worked after all.
   *
   * @param place the entry that closed them
   * @param clears whether something that is overdue no longer would be
   */
  record DaysOpened(long place, boolean clears, Map<String, Value> answers) implements Happening {
    public DaysOpened {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DaysOpened(place, clears, other);
    }
  }

  /**
   * What waited for a second person in the calendar counts from now on, or never will.
   *
   * @param place the entry that waited
   */
  record DaysAnswered(long place, boolean agreed, Map<String, Value> answers) implements Happening {
    public DaysAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public Happening answering(Map<String, Value> other) {
      return new DaysAnswered(place, agreed, other);
    }
  }
}
