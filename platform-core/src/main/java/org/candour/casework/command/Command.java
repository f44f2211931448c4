package org.candour.casework.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.AttendanceClass;
import org.candour.body.Mode;
import org.candour.body.appointment.Covering;
import org.candour.body.appointment.Holding;
import org.candour.criteria.Value;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.AnswerAgreed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.ScrutinyNoted.Note;
import org.candour.quorum.vote.Vote;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * What somebody asks of a case or of a meeting, in the words of the framework: ids of steps,
 * options and facts.
 */
public sealed interface Command {
  /** Its name, as the scope of an idempotency key. */
  default String operation() {
    return StoredNames.of(getClass());
  }

  /** Whether it rests on what the person saw: two people may not decide past each other. */
  default boolean restsOnView() {
    return Set.of(
            Decide.class,
            Endorse.class,
            Extend.class,
            RaiseDisagreement.class,
            EscalateDisagreement.class,
            SettleDisagreement.class,
            Correct.class,
            Erase.class,
            Agree.class,
            SetAside.class,
            DecideItem.class,
            DisagreeOnItem.class,
            CorrectAttendance.class,
            WithdrawAppointment.class)
        .contains(getClass());
  }

  /** A command on a case. */
  sealed interface OnCase extends Command {}

  /** A command on a meeting of a body. */
  sealed interface OnMeeting extends Command {}

  /** A command on the people of a partnership. */
  sealed interface OnPeople extends Command {}

  /** Refer: a new case with its first review. */
  record Refer(String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements Command {}

  /** Call a meeting of a body. */
  record CallMeeting(String body, When startsAt, Mode mode) implements Command {}

  /** Open another review in a case, with what has become known of the case besides. */
  record OpenReview(
      String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements OnCase {}

  record RecordFacts(Map<String, Value> facts) implements OnCase {}

  record NameAgencies(String review, Set<String> agencies) implements OnCase {}

  /**
   * Ask agencies for what they owe in a step.
   *
   * @param agencies those that are asked; who was asked before is not asked anew
   * @param contacts who is to be the contact of which
   * @param words what the business unit adds
   * @param days the last day of an agency that has one of its own; the terms say why
   */
  record AskAgencies(
      String review,
      String step,
      Set<String> agencies,
      Map<String, PersonId> contacts,
      Optional<String> words,
      Map<String, LocalDate> days)
      implements OnCase {}

  /**
   * Send the notice that a step is by mail to everybody it goes to. Once it has gone to all of them
   * the step is recorded as done.
   */
  record SendNotice(String review, String step) implements OnCase {}

  /** Remind agencies that have not answered. */
  record RemindAgencies(String review, String step, Set<String> agencies) implements OnCase {}

  /**
   * Record what a review recommends, and what is to be done about it.
   *
   * @param step what it came from; empty: nothing that the framework has
   * @param recommendation one that is there already
   * @param recommends a new one, in words
   */
  record AgreeActions(
      String review,
      Optional<String> step,
      Optional<String> recommendation,
      Optional<String> recommends,
      List<Agreed> actions)
      implements OnCase {
    public AgreeActions {
      actions = List.copyOf(actions);
    }

    /**
     * One action.
     *
     * @param person who of the agency is to do it; empty: the agency says who
     * @param by the last day
     */
    public record Agreed(String what, String agency, Optional<PersonId> person, LocalDate by) {}
  }

  /** Give an action another owner or another last day. */
  record ChangeAction(
      String action, String agency, Optional<PersonId> person, LocalDate by, String reason)
      implements OnCase {}

  /** Remind whoever owes these actions. */
  record RemindActions(Set<String> actions) implements OnCase {}

  /** Accept what was reported of an action, or open it again and say what is still to be done. */
  record AnswerAction(String action, boolean accepts, Optional<String> text) implements OnCase {}

  /** Say how far an action has come. Its owner does so whether or not the case opens for them. */
  record ReportAction(String action, ActionReported.Progress progress, String text)
      implements Command {}

  record DoStep(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers)
      implements OnCase {}

  /** Decide as a post holder. A body decides at its meeting. */
  record Decide(String review, String step, String option, Map<String, Value> answers)
      implements OnCase {}

  record Endorse(String review, String step, String outcome, Map<String, Value> answers)
      implements OnCase {}

  /** Set the day on which a step is to be done. */
  record PlanDay(String review, String step, When on) implements OnCase {}

  /** Extend the limit that rests on this rule. */
  record Extend(String review, String step, String rule, LocalDate until, String reason)
      implements OnCase {}

  record RaiseDisagreement(String review, String step, String reason) implements OnCase {}

  /** Let a disagreement go up to the rung of this number. */
  record EscalateDisagreement(String review, String step, int rung, String reason)
      implements OnCase {}

  record SettleDisagreement(String review, String step, String option, Map<String, Value> answers)
      implements OnCase {}

  /**
   * Correct an earlier entry: a fact or answer by its id, {@code happened}, or {@code withdrawn}.
   */
  record Correct(long place, String field, Value value) implements OnCase {}

  /** What a scrutineer says of a case. */
  record NoteScrutiny(Note note, String text) implements OnCase {}

  /** Answers the challenge of a scrutineer that stands at this place. */
  record AnswerChallenge(long place, String text) implements OnCase {}

  /**
   * A member of a body agrees, for their own part, to what the body is to say.
   *
   * @param to the outcome, the option, or the rule of the limit that is to be longer
   * @param reason why more time is given; empty for everything else
   * @param answers what the body is to answer with it
   */
  record Agree(
      String review,
      String step,
      Agreed.Act act,
      String to,
      Optional<LocalDate> until,
      Optional<String> reason,
      Map<String, Value> answers)
      implements OnCase {}

  /** Say whether what the entry at this place records of a meeting is right. */
  record AnswerRecord(long place, RecordAnswered.Answer answer, Optional<String> text)
      implements OnCase {}

  /**
   * The case was opened by mistake.
   *
   * @param instead the reference of the case that it was opened beside, when there are two of one
   */
  record SetAside(Optional<String> instead, String reason) implements OnCase {}

  /**
   * Attach a file that was taken in, to a case, to a step of it, or to a meeting.
   *
   * @param replaces the place of the entry with the version before it
   * @param hash SHA-256 of what was sent, in hex: the same file sent again is the same request
   */
  record AttachFile(
      Optional<String> review,
      Optional<String> step,
      Optional<String> agency,
      Optional<Long> replaces,
      String name,
      String hash)
      implements Command {}

  /**
   * Erase personal values for good, each by its entry and its field, with the reason. Nothing
   * brings them back. It is asked of whatever has the journal: a case, a body by one of its
   * meetings or duties, the people of the partnership.
   */
  record Erase(List<Answer> values, String reason) implements OnCase, OnMeeting, OnPeople {
    /** An answer of an entry. */
    public record Answer(long place, String field) {}
  }

  /**
   * Erase stored items, including drafts and answers that the caller cannot read.
   *
   * @param items ids from the list of what is stored
   */
  record EraseItems(Set<String> items, String reason) implements Command {}

  /** A command about how long a case or a meeting is kept. */
  sealed interface OnRetention extends Command {}

  /** Keep a record from being erased. */
  record PlaceHold(String reason) implements OnRetention {}

  /** Let it be erased again. */
  record LiftHold(String reason) implements OnRetention {}

  /** Erase all that is personal in a record that is past its time. */
  record EraseRecord() implements OnRetention {}

  /** Say that a duty outside any one review was done. */
  record DoDuty(String duty, Optional<String> note) implements Command {}

  /** Take back that a duty outside any one review was done, by the place of the entry. */
  record TakeBackDuty(String duty, long place) implements Command {}

  /**
   * Draw a sample of cases for an audit.
   *
   * @param frame which cases to draw from
   * @param size how many
   * @param seed what decides which
   */
  record DrawSample(SamplingFrame frame, int size, String seed) implements Command {}

  /**
   * Let running cases go by a version of the policy.
   *
   * @param cases by reference; none: all that can
   */
  record MoveCases(int version, List<String> cases) implements Command {
    public MoveCases {
      cases = List.copyOf(cases);
    }
  }

  /** A command on what one agency owes in one step of a review. */
  sealed interface OnReturn extends Command {
    String review();

    String step();

    String agency();
  }

  /**
   * Save answers of a return that is not sent yet.
   *
   * @param answers by question; a text without a letter takes the answer out
   * @param seen how often each had been written when it was read; none: it had no answer
   */
  record SaveReturn(
      String review,
      String step,
      String agency,
      Map<String, Value> answers,
      Map<String, Integer> seen)
      implements OnReturn {}

  /**
   * Send a return.
   *
   * @param answer how the agency answers, where the framework lists the answers
   * @param answers what is said besides
   * @param seen how often each saved answer had been written when it was read
   */
  record SendReturn(
      String review,
      String step,
      String agency,
      Optional<String> answer,
      Map<String, Value> answers,
      Map<String, Integer> seen)
      implements OnReturn {}

  /**
   * Ask a manager of the agency to agree to a return and to send it.
   *
   * @param answer how the agency is to answer, where the framework lists the answers
   * @param seen how often each saved answer had been written when it was read
   */
  record AskForWord(
      String review,
      String step,
      String agency,
      PersonId manager,
      Optional<String> answer,
      Map<String, Integer> seen)
      implements OnReturn {}

  /** Hand a return back to whoever wrote it, with a word. */
  record HandBackReturn(String review, String step, String agency, String reason)
      implements OnReturn {}

  /** Take back a return that the body that decides has not read. */
  record TakeBackReturn(String review, String step, String agency) implements OnReturn {}

  /** What is said about who may open a case, each about one person. */
  sealed interface OnAccess extends Command {
    /** Whom it is about. */
    PersonId person();
  }

  /** Ask to open the case of this reference, whether or not there is one. */
  record AskAccess(String reference, String reason) implements Command {}

  record GiveAccess(PersonId person, LocalDate until) implements OnAccess {}

  record RefuseAccess(PersonId person, String reason) implements OnAccess {}

  /** Take back what was given. */
  record EndAccess(PersonId person, String reason) implements OnAccess {}

  /**
   * A member of a body that answers requests agrees to an answer, for their own part.
   *
   * @param until the last day, where the case is to be opened
   */
  record AgreeOnAccess(
      PersonId person, AnswerAgreed.Reply act, Optional<LocalDate> until, String reason)
      implements OnAccess {
    /** What a member says of a request that is for the body to answer. */
    public static OnAccess forTheirPart(OnAccess its) {
      if (its instanceof GiveAccess it) {
        return new AgreeOnAccess(it.person(), AnswerAgreed.Reply.GIVE, Optional.of(it.until()), "");
      }
      if (its instanceof RefuseAccess it) {
        return new AgreeOnAccess(
            it.person(), AnswerAgreed.Reply.REFUSE, Optional.empty(), it.reason());
      }
      return its instanceof EndAccess it
          ? new AgreeOnAccess(it.person(), AnswerAgreed.Reply.END, Optional.empty(), it.reason())
          : its;
    }
  }

  /** Somebody answers for an agency in the case, perhaps as its contact. */
  record TakePart(PersonId person, String agency, boolean contact) implements OnAccess {}

  record EndPart(PersonId person, String agency) implements OnAccess {}

  /** Somebody has a conflict of interest in the case. */
  record DeclareConflict(PersonId person, String reason) implements OnAccess {}

  record EndConflict(PersonId person, String reason) implements OnAccess {}

  /** Declare what the framework asks before papers are shown. */
  record Declare(PersonId person, Set<String> declarations) implements OnAccess {}

  /** The meeting is to be at another time. */
  record MoveMeeting(When startsAt) implements OnMeeting {}

  /** The meeting is not held. */
  record CallOffMeeting(String reason) implements OnMeeting {}

  /** People join the meeting online at this address; empty: at none any more. */
  record LinkMeeting(String link) implements OnMeeting {}

  /**
   * Say whether somebody who is invited comes.
   *
   * @param deputy who comes in their place
   */
  record AnswerInvitation(PersonId person, boolean comes, Optional<PersonId> deputy)
      implements OnMeeting {}

  /** A command on the minutes of a meeting. */
  sealed interface OnMinutes extends Command {}

  /**
   * Write something into a part of minutes that are not sent, over what was there.
   *
   * @param seen the mark of what was there when it was read
   */
  record WriteMinutes(String part, String text, String seen) implements OnMinutes {}

  /**
   * Send minutes to be confirmed.
   *
   * @param chair to whom; empty: whoever chaired
   */
  record SendMinutes(Optional<PersonId> chair) implements OnMinutes {}

  /**
   * Confirm minutes, or send them back with a word.
   *
   * @param place the entry that sent them, as it was read
   */
  record AnswerMinutes(long place, boolean confirms, String reason) implements OnMinutes {}

  record ListItem(String reference, String review, String step) implements OnMeeting {}

  record Arrive(PersonId person, AttendanceClass as, Mode mode, Optional<String> seat)
      implements OnMeeting {}

  record Depart(PersonId person) implements OnMeeting {}

  /** Somebody who is there is from now on there otherwise: both are recorded, or neither is. */
  record AttendOtherwise(Arrive as) implements OnMeeting {}

  /** An interest in an item, which is a conflict of interest in its case. */
  record DeclareInterest(String item, PersonId person) implements OnMeeting {}

  /** Invite somebody to one item, who sees that item by it and no other. */
  record Invite(String item, PersonId person) implements OnMeeting {}

  record EndInvitation(String item, PersonId person) implements OnMeeting {}

  /** Somebody who is there takes the chair. */
  record TakeChair(PersonId person) implements OnMeeting {}

  /** The body decides an item. Without votes nobody's ballot was taken. */
  record DecideItem(
      String item,
      String option,
      Map<String, Value> answers,
      List<Vote> votes,
      Optional<Long> adopts)
      implements OnMeeting {}

  /** The body does not agree on an item: it goes up the ladder. */
  record DisagreeOnItem(String item, String reason, List<Vote> votes) implements OnMeeting {}

  /** Take back an arrival that was wrong, by its place in the body's journal. */
  record CorrectAttendance(long place) implements OnMeeting {}

  /**
   * Say that a person is known here by this name.
   *
   * @param address their work email address; empty text: none any more; absent: as it was
   */
  record NamePerson(PersonId person, String name, Optional<String> address) implements OnPeople {
    /** Nothing is said of their address. */
    public NamePerson(PersonId person, String name) {
      this(person, name, Optional.empty());
    }
  }

  /**
   * Invite somebody who is not known here, and say what they are to hold once they have come in.
   *
   * @param handOver whether whoever invites them gets the link to hand over, and no mail is sent
   */
  record InvitePerson(
      String name,
      String address,
      Optional<String> telephone,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers,
      boolean handOver)
      implements OnPeople {}

  /** Send somebody who has not come in another link, which ends the one before. */
  record InviteAgain(PersonId person, boolean handOver) implements OnPeople {}

  /** Take back the invitation of somebody who has not come in. */
  record WithdrawInvitation(PersonId person) implements OnPeople {}

  /** Come in by the link of an invitation, as whoever is signed in. */
  record ComeIn(PersonId invited) implements Command {}

  /**
   * Confirm that a waiting account belongs to the invited person. It names one request, so an
   * account that follows the same link a moment later cannot be confirmed in its place.
   */
  record ConfirmAccount(long request) implements OnPeople {}

  /** Decline a waiting account, and replace the link that it used with a new one. */
  record DeclineAccount(long request, boolean handOver) implements OnPeople {}

  /**
   * Say how somebody is reached. What is left out is so no more. Everybody says it of themself, the
   * business unit of all.
   */
  record SayHowToReach(PersonId person, Optional<String> telephone, Optional<Covering> cover)
      implements OnPeople {}

  /** A command on the mails that tell people what is theirs. */
  sealed interface OnMail extends Command {}

  /** Get one mail a day, or each by itself. */
  record ChooseMail(boolean daily) implements OnMail {}

  /** Send a mail again that did not go out, by its id. */
  record SendAgain(String mail) implements OnMail {}

  /** A command on the programs that are told when a case changes. */
  sealed interface OnCallbacks extends Command {}

  /**
   * Have a program told of changes of cases that open for whoever asks.
   *
   * @param kinds of which changes, by code; none: of all
   */
  record TellProgram(String address, Set<String> kinds) implements OnCallbacks {
    /** Its address may hold what lets somebody in there. */
    @Override
    public String toString() {
      return "TellProgram" + kinds;
    }
  }

  /** Give a program another secret. The one before holds for one more day. */
  record RenewCallbackSecret(String callback) implements OnCallbacks {}

  record TellProgramNoMore(String callback) implements OnCallbacks {}

  /** Tell a program again of a change that did not get through, by its id. */
  record TellProgramAgain(String change) implements OnCallbacks {}

  /**
   * Let a person hold something, with what is declared of them.
   *
   * @param until the last day, still held on it
   */
  record Appoint(
      PersonId person,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements OnPeople {}

  /**
   * End an appointment.
   *
   * @param until the last day, still held on it; empty: at once
   * @param reason what is to be said besides
   */
  record EndAppointment(
      String appointment,
      Optional<LocalDate> until,
      AppointmentEnded.Because because,
      Optional<String> reason)
      implements OnPeople {}

  /** Take back an entry about an appointment that was wrong, by its place. */
  record WithdrawAppointment(long place, String reason) implements OnPeople {}

  /** A command on the days that a partnership does not work. */
  sealed interface OnDays extends Command {}

  /**
   * Close a day, or all days of a period.
   *
   * @param until the last day
   * @param name why, for everybody to read
   */
  record CloseDays(LocalDate from, LocalDate until, String name) implements OnDays {}

  /** Take back that days were closed, by the place of the entry. */
  record OpenDays(long place, String reason) implements OnDays {}

  /**
   * Answer as the second person to what waits for one, by its place; or give up what one entered.
   */
  record AnswerDays(long place, boolean agrees, Optional<String> reason) implements OnDays {}

  /** A command on a draft of a partnership's policy. */
  sealed interface OnPolicy extends Command {}

  /** A command on a version of the policy, from the day it is sent for approval. */
  sealed interface OnVersion extends Command {}

  /**
   * Begin a draft. It is the only one that is open.
   *
   * @param version the published version to begin with; empty: the one in force
   * @param text a text to begin with instead, such as a template
   */
  record BeginDraft(Optional<Integer> version, Optional<String> text) implements OnPolicy {}

  /** Begin a draft with a template that ships with the service. It is the only one that is open. */
  record BeginWithTemplate(String template) implements OnPolicy {}

  /**
   * Begin a draft that applies a newer bundled version to the partnership's policy.
   *
   * @param version the bundled version that was offered
   */
  record BeginWithBundledVersion(int version) implements OnPolicy {}

  /**
   * Write a new text of a draft, with the examples beside it.
   *
   * @param seen the revision that the text was made from
   */
  record ReviseDraft(String draft, int seen, String text, String examples) implements OnPolicy {}

  /** Take back what one revision of a draft changed, and nothing else. */
  record UndoRevision(String draft, int revision) implements OnPolicy {}

  /**
   * Take back what one revision of a draft changed, and what was changed in the same parts since.
   *
   * @param upTo the newest revision, which was seen before that was asked for
   */
  record UndoUpTo(String draft, int revision, int upTo) implements OnPolicy {}

  /** Leave a draft for later, so that another can be begun. */
  record SetDraftAside(String draft) implements OnPolicy {}

  /**
   * Remove drafts that were set aside, with all that was written in them.
   *
   * @param drafts each with its newest revision when that was decided; 0 where nobody looked
   */
  record ThrowAwayDrafts(Map<String, Integer> drafts) implements OnPolicy {
    public ThrowAwayDrafts {
      drafts = Map.copyOf(drafts);
    }
  }

  /** Go on with a draft that was set aside. */
  record TakeUpDraft(String draft) implements OnPolicy {}

  /**
   * Make a draft's changes on the version in force.
   *
   * @param keeps whether the draft keeps its own where both changed one part; empty: ask
   */
  record UpdateDraft(String draft, Optional<Boolean> keeps) implements OnPolicy {}

  /**
   * Make a draft's changes on the version that comes next, as whoever asks was shown: the draft may
   * be meant for a day between two versions.
   */
  record UpdateDraftTo(String draft, Optional<Boolean> keeps, int version) implements OnPolicy {}

  /**
   * Send a draft for approval as the next version.
   *
   * @param seen the revision that is to be sent
   * @param from the day from which it is to hold
   * @param summary what has changed, in the partnership's words
   */
  record SendDraft(String draft, int seen, LocalDate from, String summary) implements OnVersion {}

  /**
   * Send a text for approval that is kept elsewhere, without a draft that anybody writes in.
   *
   * @param examples those beside it; empty: they stay as they are
   * @param undoes whether it may undo what later versions changed
   */
  record ProposeText(
      String text, Optional<String> examples, LocalDate from, String summary, boolean undoes)
      implements OnVersion {}

  /**
   * Approve the version that waits.
   *
   * @param text SHA-256 of the text that they read, in hex
   */
  record ApproveVersion(int version, String text) implements OnVersion {}

  /** Return the version that waits, to be changed. */
  record ReturnVersion(int version, String text, String reason) implements OnVersion {}

  /** Withdraw a published version before its day. */
  record WithdrawVersion(int version, String reason) implements OnVersion {}

  /** Confirm how the version in force reads a rule whose source is unclear. */
  record ConfirmReading(String rule) implements OnVersion {}
}
