package org.candour.application.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent.ActionReported;
import org.candour.domain.journal.JournalEvent.Agreed;
import org.candour.domain.journal.JournalEvent.AnswerAgreed;
import org.candour.domain.journal.JournalEvent.AppointmentEnded;
import org.candour.domain.journal.JournalEvent.RecordAnswered;
import org.candour.domain.journal.JournalEvent.ScrutinyNoted.Note;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * A request to change state, such as that of a case or a meeting. It refers to steps, options and
 * facts by their framework ids.
 */
public sealed interface Command {
  /** Returns the command's name, which scopes an idempotency key. */
  default String operation() {
    return StoredNames.of(getClass());
  }

  /**
   * Returns whether the command needs optimistic locking, so that two users cannot decide without
   * seeing each other's change.
   */
  default boolean requiresVersionCheck() {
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

  /** Makes a referral, which creates a case with its first review. */
  record Refer(String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements Command {}

  /** Calls a meeting of a body. */
  record CallMeeting(String body, EventTime startsAt, MeetingMode mode) implements Command {}

  /** Opens another review in a case and records any new facts. */
  record OpenReview(
      String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements OnCase {}

  record RecordFacts(Map<String, Value> facts) implements OnCase {}

  record NameAgencies(String review, Set<String> agencies) implements OnCase {}

  /**
   * Asks agencies for their returns in a step.
   *
   * @param agencies the agencies to ask; those already asked are not asked again
   * @param contacts the contact to set for each agency
   * @param words a covering message from the business unit
   * @param days agency-specific deadlines; the command options give the reason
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
   * Emails a step's notice to all its recipients. The step is recorded as done once every email has
   * been sent.
   */
  record SendNotice(String review, String step) implements OnCase {}

  /** Reminds agencies that have not responded. */
  record RemindAgencies(String review, String step, Set<String> agencies) implements OnCase {}

  /**
   * Records a review's recommendation and the actions agreed for it.
   *
   * @param step the originating step; empty if none in the framework applies
   * @param recommendation the id of an existing recommendation
   * @param recommends the text of a new recommendation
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
     * An agreed action.
     *
     * @param person the responsible person; if empty, the agency decides
     * @param by the due date
     */
    public record Agreed(String what, String agency, Optional<PersonId> person, LocalDate by) {}
  }

  /** Changes an action's owner or due date. */
  record ChangeAction(
      String action, String agency, Optional<PersonId> person, LocalDate by, String reason)
      implements OnCase {}

  /** Reminds the owners of the given actions. */
  record RemindActions(Set<String> actions) implements OnCase {}

  /** Accepts an action's report, or reopens the action and states what remains to be done. */
  record AnswerAction(String action, boolean accepts, Optional<String> text) implements OnCase {}

  /** Reports progress on an action. The owner does not need access to the case. */
  record ReportAction(String action, ActionReported.Progress progress, String text)
      implements Command {}

  record DoStep(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers)
      implements OnCase {}

  /** Makes a decision as a post holder. A body decides at its meeting instead. */
  record Decide(String review, String step, String option, Map<String, Value> answers)
      implements OnCase {}

  record Endorse(String review, String step, String outcome, Map<String, Value> answers)
      implements OnCase {}

  /** Sets the planned date of a step. */
  record PlanDay(String review, String step, EventTime on) implements OnCase {}

  /** Extends the time limit set by the given rule. */
  record Extend(String review, String step, String rule, LocalDate until, String reason)
      implements OnCase {}

  record RaiseDisagreement(String review, String step, String reason) implements OnCase {}

  /** Escalates a disagreement to the given level. */
  record EscalateDisagreement(String review, String step, int rung, String reason)
      implements OnCase {}

  record SettleDisagreement(String review, String step, String option, Map<String, Value> answers)
      implements OnCase {}

  /**
   * Corrects an earlier entry. The field is a fact or answer id, {@code happened} or {@code
   * withdrawn}.
   */
  record Correct(long place, String field, Value value) implements OnCase {}

  /** Records a scrutineer's note on a case. */
  record NoteScrutiny(Note note, String text) implements OnCase {}

  /** Responds to the scrutineer's challenge with the given sequence number. */
  record AnswerChallenge(long place, String text) implements OnCase {}

  /**
   * Records one member's agreement to a body's proposed act.
   *
   * @param to the outcome, the option, or the rule of the time limit to extend
   * @param reason the reason for an extension; empty for other acts
   * @param answers the answers that the body gives with the act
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

  /** States whether the meeting record in the entry with the given sequence number is correct. */
  record AnswerRecord(long place, RecordAnswered.Answer answer, Optional<String> text)
      implements OnCase {}

  /**
   * Sets aside a case that was opened by mistake.
   *
   * @param instead the reference of the case that it duplicates, if any
   */
  record SetAside(Optional<String> instead, String reason) implements OnCase {}

  /**
   * Attaches an uploaded file to a case, a step or a meeting.
   *
   * @param replaces the sequence number of the entry for the previous version
   * @param hash the SHA-256 of the upload in hex, so that resending the same file is the same
   *     request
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
   * Irreversibly erases personal values, each identified by entry and field.
   *
   * <p>It is addressed to the owner of the journal: a case, a body (through one of its meetings or
   * duties) or the partnership's people.
   */
  record Erase(List<Answer> values, String reason) implements OnCase, OnMeeting, OnPeople {
    /** Identifies one answer in an entry. */
    public record Answer(long place, String field) {}
  }

  /**
   * Erase stored items, including drafts and answers that the caller cannot read.
   *
   * @param items ids from the list of what is stored
   */
  record EraseItems(Set<String> items, String reason) implements Command {}

  /** A command on the retention of a case or a meeting. */
  sealed interface OnRetention extends Command {}

  /** Places a hold that prevents a record from being erased. */
  record PlaceHold(String reason) implements OnRetention {}

  /** Lifts a hold. */
  record LiftHold(String reason) implements OnRetention {}

  /** Erases all personal data in a record whose retention period has ended. */
  record EraseRecord() implements OnRetention {}

  /** Records that a duty outside any review was done. */
  record DoDuty(String duty, Optional<String> note) implements Command {}

  /** Withdraws a duty's completion, identified by the entry's sequence number. */
  record TakeBackDuty(String duty, long place) implements Command {}

  /**
   * Draws a sample of cases for an audit.
   *
   * @param frame the cases to draw from
   * @param size the sample size
   * @param seed the seed that determines the selection
   */
  record DrawSample(SamplingFrame frame, int size, String seed) implements Command {}

  /**
   * Migrates open cases to a policy version.
   *
   * @param cases the case references; empty means all eligible cases
   */
  record MoveCases(int version, List<String> cases) implements Command {
    public MoveCases {
      cases = List.copyOf(cases);
    }
  }

  /** A command on one agency's return in one step of a review. */
  sealed interface OnReturn extends Command {
    String review();

    String step();

    String agency();
  }

  /**
   * Saves answers in a draft return.
   *
   * @param answers the answers by question; blank text removes an answer
   * @param seen the version of each answer when it was read; absent if the question had no answer
   */
  record SaveReturn(
      String review,
      String step,
      String agency,
      Map<String, Value> answers,
      Map<String, Integer> seen)
      implements OnReturn {}

  /**
   * Submits a return.
   *
   * @param answer the agency's response, if the framework lists the options
   * @param answers any further answers
   * @param seen the version of each saved answer when it was read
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
   * Asks a manager in the agency to approve and submit a return.
   *
   * @param answer the agency's proposed response, if the framework lists the options
   * @param seen the version of each saved answer when it was read
   */
  record AskForWord(
      String review,
      String step,
      String agency,
      PersonId manager,
      Optional<String> answer,
      Map<String, Integer> seen)
      implements OnReturn {}

  /** Hands a return back to its author with a reason. */
  record HandBackReturn(String review, String step, String agency, String reason)
      implements OnReturn {}

  /** Withdraws a return that the deciding body has not yet read. */
  record TakeBackReturn(String review, String step, String agency) implements OnReturn {}

  /** A command on one person's access to a case. */
  sealed interface OnAccess extends Command {
    /** Returns the person whose access is affected. */
    PersonId person();
  }

  /** Requests access to the case with the given reference, which need not exist. */
  record AskAccess(String reference, String reason) implements Command {}

  record GiveAccess(PersonId person, LocalDate until) implements OnAccess {}

  record RefuseAccess(PersonId person, String reason) implements OnAccess {}

  /** Revokes access that was granted. */
  record EndAccess(PersonId person, String reason) implements OnAccess {}

  /**
   * Records one member's agreement to an access decision that a body must make.
   *
   * @param until the last day of access, if access is to be granted
   */
  record AgreeOnAccess(
      PersonId person, AnswerAgreed.Reply act, Optional<LocalDate> until, String reason)
      implements OnAccess {
    /**
     * Converts an access decision into the member's agreement to it, for requests that a body
     * decides.
     */
    public static OnAccess asMemberAgreement(OnAccess onAccess) {
      if (onAccess instanceof GiveAccess giveAccess) {
        return new AgreeOnAccess(
            giveAccess.person(), AnswerAgreed.Reply.GIVE, Optional.of(giveAccess.until()), "");
      }
      if (onAccess instanceof RefuseAccess refuseAccess) {
        return new AgreeOnAccess(
            refuseAccess.person(),
            AnswerAgreed.Reply.REFUSE,
            Optional.empty(),
            refuseAccess.reason());
      }
      return onAccess instanceof EndAccess endAccess
          ? new AgreeOnAccess(
              endAccess.person(), AnswerAgreed.Reply.END, Optional.empty(), endAccess.reason())
          : onAccess;
    }
  }

  /** Names a person as an agency's representative in the case, and optionally as its contact. */
  record TakePart(PersonId person, String agency, boolean contact) implements OnAccess {}

  record EndPart(PersonId person, String agency) implements OnAccess {}

  /** Declares that a person has a conflict of interest in the case. */
  record DeclareConflict(PersonId person, String reason) implements OnAccess {}

  record EndConflict(PersonId person, String reason) implements OnAccess {}

  /** Makes the declarations that the framework requires before papers are shown. */
  record Declare(PersonId person, Set<String> declarations) implements OnAccess {}

  /** Reschedules the meeting. */
  record MoveMeeting(EventTime startsAt) implements OnMeeting {}

  /** Cancels the meeting. */
  record CallOffMeeting(String reason) implements OnMeeting {}

  /** Sets the URL for joining the meeting online. An empty link removes it. */
  record LinkMeeting(String link) implements OnMeeting {}

  /**
   * Records whether an invitee will attend.
   *
   * @param deputy the person attending instead
   */
  record AnswerInvitation(PersonId person, boolean comes, Optional<PersonId> deputy)
      implements OnMeeting {}

  /** A command on the minutes of a meeting. */
  sealed interface OnMinutes extends Command {}

  /**
   * Overwrites one part of the draft minutes.
   *
   * @param seen the version tag of that part when it was read
   */
  record WriteMinutes(String part, String text, String seen) implements OnMinutes {}

  /**
   * Sends minutes for confirmation.
   *
   * @param chair the recipient; if empty, the person who chaired
   */
  record SendMinutes(Optional<PersonId> chair) implements OnMinutes {}

  /**
   * Confirms minutes, or returns them with a reason.
   *
   * @param place the sequence number of the entry that sent the version the user read
   */
  record AnswerMinutes(long place, boolean confirms, String reason) implements OnMinutes {}

  record ListItem(String reference, String review, String step) implements OnMeeting {}

  record Arrive(PersonId person, AttendanceClass as, MeetingMode mode, Optional<String> seat)
      implements OnMeeting {}

  record Depart(PersonId person) implements OnMeeting {}

  /**
   * Changes how a current attendee attends. The departure and new arrival are recorded atomically.
   */
  record AttendOtherwise(Arrive as) implements OnMeeting {}

  /** Declares an interest in an item, which is also a conflict of interest in its case. */
  record DeclareInterest(String item, PersonId person) implements OnMeeting {}

  /** Invites a person to one item. The invitation gives access to that item only. */
  record Invite(String item, PersonId person) implements OnMeeting {}

  record EndInvitation(String item, PersonId person) implements OnMeeting {}

  /** Records that an attendee takes the chair. */
  record TakeChair(PersonId person) implements OnMeeting {}

  /**
   * Records the body's decision on an item. An empty list of votes means that no ballot was taken.
   */
  record DecideItem(
      String item,
      String option,
      Map<String, Value> answers,
      List<Vote> votes,
      Optional<Long> adopts)
      implements OnMeeting {}

  /** Records that the body cannot agree on an item, which starts the escalation path. */
  record DisagreeOnItem(String item, String reason, List<Vote> votes) implements OnMeeting {}

  /** Withdraws an incorrect arrival, identified by its sequence number in the body's journal. */
  record CorrectAttendance(long place) implements OnMeeting {}

  /**
   * Sets a person's name in the partnership.
   *
   * @param address the work email address; an empty string removes it, and an absent value leaves
   *     it unchanged
   */
  record NamePerson(PersonId person, String name, Optional<String> address) implements OnPeople {
    /** Creates the command without changing the email address. */
    public NamePerson(PersonId person, String name) {
      this(person, name, Optional.empty());
    }
  }

  /**
   * Invites a new person and specifies the appointment they get on accepting.
   *
   * @param handOver whether the inviter receives the link to pass on, instead of an email being
   *     sent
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

  /** Issues a new link for a pending invitation, which invalidates the previous one. */
  record InviteAgain(PersonId person, boolean handOver) implements OnPeople {}

  /** Withdraws a pending invitation. */
  record WithdrawInvitation(PersonId person) implements OnPeople {}

  /** Accepts an invitation as the signed-in user. */
  record ComeIn(PersonId invited) implements Command {}

  /**
   * Confirm that a waiting account belongs to the invited person. It names one request, so an
   * account that follows the same link a moment later cannot be confirmed in its place.
   */
  record ConfirmAccount(long request) implements OnPeople {}

  /** Decline a waiting account, and replace the link that it used with a new one. */
  record DeclineAccount(long request, boolean handOver) implements OnPeople {}

  /**
   * Sets a person's contact details and cover. Omitted values are cleared. Users may set their own,
   * and the business unit anyone's.
   */
  record SayHowToReach(PersonId person, Optional<String> telephone, Optional<CoverPeriod> cover)
      implements OnPeople {}

  /** A command on email notifications. */
  sealed interface OnMail extends Command {}

  /** Chooses between a daily digest and individual emails. */
  record ChooseMail(boolean daily) implements OnMail {}

  /** Retries a failed email, identified by its id. */
  record SendAgain(String mail) implements OnMail {}

  /** A command on the webhooks that are notified when a case changes. */
  sealed interface OnCallbacks extends Command {}

  /**
   * Registers a webhook for changes to the cases the caller can access.
   *
   * @param kinds the codes of the change kinds; empty means all
   */
  record TellProgram(String address, Set<String> kinds) implements OnCallbacks {
    /** Omits the URL, which may contain credentials. */
    @Override
    public String toString() {
      return "TellProgram" + kinds;
    }
  }

  /** Rotates a webhook's secret. The old secret remains valid for one day. */
  record RenewCallbackSecret(String callback) implements OnCallbacks {}

  record TellProgramNoMore(String callback) implements OnCallbacks {}

  /** Retries a failed webhook message, identified by its id. */
  record TellProgramAgain(String change) implements OnCallbacks {}

  /**
   * Appoints a person, with the declarations made about them.
   *
   * @param until the last day, inclusive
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
   * Ends an appointment.
   *
   * @param until the last day, inclusive; if empty, it ends immediately
   * @param reason an optional explanation
   */
  record EndAppointment(
      String appointment,
      Optional<LocalDate> until,
      AppointmentEnded.Because because,
      Optional<String> reason)
      implements OnPeople {}

  /** Withdraws an incorrect appointment entry, identified by its sequence number. */
  record WithdrawAppointment(long place, String reason) implements OnPeople {}

  /** A command on a partnership's office closure days. */
  sealed interface OnDays extends Command {}

  /**
   * Closes a day or a range of days.
   *
   * @param until the last day
   * @param name the reason, visible to all users
   */
  record CloseDays(LocalDate from, LocalDate until, String name) implements OnDays {}

  /** Reopens closed days, identified by the entry's sequence number. */
  record OpenDays(long place, String reason) implements OnDays {}

  /**
   * Approves or rejects a pending closure change as the second person, or abandons one's own
   * request. The closure is identified by its sequence number.
   */
  record AnswerDays(long place, boolean agrees, Optional<String> reason) implements OnDays {}

  /** A command on a draft of a partnership's policy. */
  sealed interface OnPolicy extends Command {}

  /** A command on a policy version, from its submission for approval onwards. */
  sealed interface OnVersion extends Command {}

  /**
   * Starts a draft, which becomes the only open one.
   *
   * @param version the published version to start from; if empty, the one in force
   * @param text a text to start from instead, such as a template
   */
  record BeginDraft(Optional<Integer> version, Optional<String> text) implements OnPolicy {}

  /** Starts a draft from a bundled template. It becomes the only open draft. */
  record BeginWithTemplate(String template) implements OnPolicy {}

  /**
   * Begin a draft that applies a newer bundled version to the partnership's policy.
   *
   * @param version the bundled version that was offered
   */
  record BeginWithBundledVersion(int version) implements OnPolicy {}

  /**
   * Saves a new revision of a draft and its examples.
   *
   * @param seen the revision on which the text is based
   */
  record ReviseDraft(String draft, int seen, String text, String examples) implements OnPolicy {}

  /** Reverts the changes of one revision of a draft, and nothing else. */
  record UndoRevision(String draft, int revision) implements OnPolicy {}

  /**
   * Reverts the changes of one revision of a draft, and any later changes to the same sections.
   *
   * @param upTo the newest revision that the user had seen
   */
  record UndoUpTo(String draft, int revision, int upTo) implements OnPolicy {}

  /** Sets a draft aside so that another can be started. */
  record SetDraftAside(String draft) implements OnPolicy {}

  /**
   * Deletes drafts that were set aside, with all their revisions.
   *
   * @param drafts the newest revision of each draft when the user decided; 0 if it was not viewed
   */
  record ThrowAwayDrafts(Map<String, Integer> drafts) implements OnPolicy {
    public ThrowAwayDrafts {
      drafts = Map.copyOf(drafts);
    }
  }

  /** Resumes a draft that was set aside. */
  record TakeUpDraft(String draft) implements OnPolicy {}

  /**
   * Rebases a draft onto the version in force.
   *
   * @param keeps whether the draft's side wins a merge conflict; if empty, the user is asked
   */
  record UpdateDraft(String draft, Optional<Boolean> keeps) implements OnPolicy {}

  /**
   * Rebases a draft onto the next version, as shown to the caller. This allows for a draft intended
   * for a date between two versions.
   */
  record UpdateDraftTo(String draft, Optional<Boolean> keeps, int version) implements OnPolicy {}

  /**
   * Submits a draft for approval as the next version.
   *
   * @param seen the revision to submit
   * @param from the effective date
   * @param summary the partnership's summary of the changes
   */
  record SendDraft(String draft, int seen, LocalDate from, String summary) implements OnVersion {}

  /**
   * Submits an externally maintained policy text for approval, without an editable draft.
   *
   * @param examples the accompanying examples; if empty, they are unchanged
   * @param undoes whether the text may revert changes made by later versions
   */
  record ProposeText(
      String text, Optional<String> examples, LocalDate from, String summary, boolean undoes)
      implements OnVersion {}

  /**
   * Approves the pending version.
   *
   * @param text the SHA-256, in hex, of the text that the approver read
   */
  record ApproveVersion(int version, String text) implements OnVersion {}

  /** Returns the pending version for changes. */
  record ReturnVersion(int version, String text, String reason) implements OnVersion {}

  /** Withdraws a published version before its effective date. */
  record WithdrawVersion(int version, String reason) implements OnVersion {}

  /** Confirms the current version's interpretation of a rule whose source is unclear. */
  record ConfirmReading(String rule) implements OnVersion {}
}
