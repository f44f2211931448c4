package org.candour.application.command;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import org.candour.domain.body.Actor;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.SeatTerms;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.Verdict;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * The serialised names of journal types and their record components.
 *
 * <p>A stored name never changes, even if the Java type or component is renamed. Component names
 * are listed in declaration order.
 */
public final class StoredNames {
  private static final Map<Class<?>, String> TYPES = new HashMap<>();
  private static final Map<Class<?>, Map<String, String>> COMPONENTS = new HashMap<>();

  static {
    // --- events ---
    register(JournalEvent.CaseOpened.class, "case-opened", "reference");
    register(JournalEvent.FactsRecorded.class, "facts-recorded", "answers");
    register(JournalEvent.ReviewOpened.class, "review-opened", "review type agency answers");
    register(JournalEvent.AgenciesNamed.class, "agencies-named", "review agencies");
    register(
        JournalEvent.AgenciesAsked.class,
        "agencies-asked",
        "review step agencies by again answers");
    register(
        JournalEvent.StepDone.class,
        "step-done",
        "review step agency answer answers writtenBy notice");
    register(JournalEvent.NoticeSent.class, "notice-sent", "review step to");
    register(JournalEvent.Recommended.class, "recommended", "recommendation review step answers");
    register(
        JournalEvent.ActionAgreed.class,
        "action-agreed",
        "action review step recommendation agency person by answers");
    register(JournalEvent.ActionReported.class, "action-reported", "action progress answers");
    register(JournalEvent.ActionChanged.class, "action-changed", "action agency person by answers");
    register(JournalEvent.ActionsReminded.class, "actions-reminded", "actions");
    register(JournalEvent.ActionAnswered.class, "action-answered", "action accepted answers");
    register(
        JournalEvent.SittingPlanned.class,
        "sitting-planned",
        "review step body meeting item on answers");
    register(JournalEvent.DayPlanned.class, "day-planned", "review step on");
    register(
        JournalEvent.DecisionMade.class,
        "decision-made",
        "review step option answers sitting adopts");
    register(
        JournalEvent.EndorsementGiven.class,
        "endorsement-given",
        "review step outcome answers sitting");
    register(JournalEvent.Extended.class, "extended", "review step rule until answers");
    register(
        JournalEvent.DisagreementRaised.class,
        "disagreement-raised",
        "review step answers sitting");
    register(
        JournalEvent.DisagreementEscalated.class,
        "disagreement-escalated",
        "review step rung answers sitting");
    register(
        JournalEvent.DisagreementSettled.class,
        "disagreement-settled",
        "review step option answers sitting adopts");
    register(JournalEvent.Corrected.class, "corrected", "place field answers");
    register(JournalEvent.ValuesErased.class, "values-erased", "erased answers");
    register(
        JournalEvent.AttendanceCorrected.class,
        "attendance-corrected",
        "review step body meeting item sitting");
    register(JournalEvent.ScrutinyNoted.class, "scrutiny-noted", "note answers");
    register(JournalEvent.ChallengeAnswered.class, "challenge-answered", "place answers");
    register(JournalEvent.Agreed.class, "agreed", "review step act to until answers");
    register(JournalEvent.RecordAnswered.class, "record-answered", "place answer answers");
    register(
        JournalEvent.SittingCalledOff.class, "sitting-called-off", "review step body meeting item");
    register(JournalEvent.HoldPlaced.class, "hold-placed", "meeting person answers");
    register(JournalEvent.HoldLifted.class, "hold-lifted", "meeting person answers");
    register(JournalEvent.RetentionEnded.class, "retention-ended", "meeting person");
    register(JournalEvent.CaseSetAside.class, "case-set-aside", "instead answers");
    register(JournalEvent.GoesByVersion.class, "goes-by-version", "version reviews");
    register(JournalEvent.FileAttached.class, "file-attached", "review step agency file answers");
    register(
        JournalEvent.MeetingFileAttached.class, "meeting-file-attached", "meeting file answers");
    register(JournalEvent.TakesPart.class, "takes-part", "agency person contact");
    register(JournalEvent.TakesPartNoLonger.class, "takes-part-no-longer", "agency person");
    register(JournalEvent.ConflictDeclared.class, "conflict-declared", "person answers");
    register(JournalEvent.ConflictEnded.class, "conflict-ended", "person answers");
    register(JournalEvent.DeclarationsMade.class, "declarations-made", "person declarations");
    register(JournalEvent.AccessAsked.class, "access-asked", "person answers");
    register(JournalEvent.AccessGiven.class, "access-given", "person until answers");
    register(JournalEvent.AccessRefused.class, "access-refused", "person answers");
    register(JournalEvent.AccessEnded.class, "access-ended", "person answers");
    register(JournalEvent.AnswerAgreed.class, "answer-agreed", "person act until answers");
    register(JournalEvent.MeetingCalled.class, "meeting-called", "meeting startsAt mode");
    register(JournalEvent.MeetingMoved.class, "meeting-moved", "meeting startsAt");
    register(JournalEvent.MeetingCalledOff.class, "meeting-called-off", "meeting answers");
    register(JournalEvent.MeetingLinked.class, "meeting-linked", "meeting answers");
    register(JournalEvent.MeetingAnswered.class, "meeting-answered", "meeting person comes deputy");
    register(JournalEvent.MinutesSent.class, "minutes-sent", "meeting chair answers");
    register(
        JournalEvent.MinutesAnswered.class,
        "minutes-answered",
        "meeting place hash confirmed answers");
    register(JournalEvent.ItemListed.class, "item-listed", "meeting item caseId review step");
    register(JournalEvent.Arrived.class, "arrived", "meeting person agency seat as mode");
    register(JournalEvent.Departed.class, "departed", "meeting person");
    register(JournalEvent.ChairTaken.class, "chair-taken", "meeting person");
    register(JournalEvent.InterestDeclared.class, "interest-declared", "meeting item person");
    register(JournalEvent.DutyDone.class, "duty-done", "duty answers");
    register(JournalEvent.Invited.class, "invited", "meeting item person");
    register(JournalEvent.InvitationEnded.class, "invitation-ended", "meeting item person");
    register(JournalEvent.ItemConcluded.class, "item-concluded", "meeting item option");
    register(JournalEvent.PersonNamed.class, "person-named", "person answers");
    register(JournalEvent.PersonInvited.class, "person-invited", "person");
    register(JournalEvent.InvitationAccepted.class, "invitation-accepted", "invited person");
    register(JournalEvent.InvitationWithdrawn.class, "invitation-withdrawn", "person");
    register(
        JournalEvent.AccountConfirmationRequested.class,
        "account-confirmation-requested",
        "invited person verified answers");
    register(JournalEvent.AccountConfirmed.class, "account-confirmed", "request");
    register(JournalEvent.AccountDeclined.class, "account-declined", "request");
    register(JournalEvent.HowToReach.class, "how-to-reach", "person answers");
    register(
        JournalEvent.Appointed.class,
        "appointed",
        "appointment person agency holding from until answers");
    register(
        JournalEvent.AppointmentEnded.class,
        "appointment-ended",
        "appointment until atOnce because answers");
    register(
        JournalEvent.SampleDrawn.class,
        "sample-drawn",
        "seed size concept from to population populationHash drawn");
    register(JournalEvent.PolicySent.class, "policy-sent", "version from text writers");
    register(JournalEvent.PolicyApproved.class, "policy-approved", "version text");
    register(JournalEvent.PolicyReturned.class, "policy-returned", "version text answers");
    register(JournalEvent.PolicyWithdrawn.class, "policy-withdrawn", "version text answers");
    register(JournalEvent.ReadingConfirmed.class, "reading-confirmed", "rule reading");
    register(JournalEvent.ProgramTold.class, "program-told", "callback server kinds told");
    register(
        JournalEvent.DatabaseRestored.class, "database-restored", "restore backup kept lost hash");
    register(JournalEvent.DaysClosed.class, "days-closed", "from until name");
    register(JournalEvent.DaysOpened.class, "days-opened", "place clears answers");
    register(JournalEvent.DaysAnswered.class, "days-answered", "place agreed answers");

    // --- values ---
    register(Value.Rows.class, "rows", "rows");
    register(Value.Personal.class, "personal", "id commitment content");
    register(Value.YesNo.class, "yes-no", "yes");
    register(Value.Choice.class, "choice", "option");
    register(Value.Moment.class, "moment", "when");
    register(Value.Partly.class, "partly", "year month");
    register(Value.Whole.class, "whole", "amount");
    register(Value.Text.class, "text", "text");
    register(Value.Nil.class, "nil", "");
    register(Value.NotKnown.class, "not-known", "");
    register(Value.Erased.class, "erased", "");

    // --- holdings ---
    register(HoldsPost.class, "holds-post", "post");
    register(HoldsSeat.class, "holds-seat", "body seat");
    register(Deputises.class, "deputises", "body seat");
    register(WorksFor.class, "works-for", "agency");

    // --- nested types ---
    register(EntryContent.class, "stamp what verdict");
    register(PersonId.class, "value");
    register(JournalEvent.Erasure.class, "place field value");
    register(AttachedFile.class, "id type length sealed replaces");
    register(
        Sitting.class, "body meeting item place hash chair present votes withdrawn filled aside");
    register(Attendee.class, "person agency agencyTags posts seat seatTags as mode shownAs terms");
    register(SeatTerms.class, "name agency places counts votes");
    register(Vote.class, "person seat ballot");
    register(ChairTurn.class, "post id");
    register(EntryMetadata.class, "happened recorded by basis framework calendar");
    register(Actor.class, "person capacity");
    register(Verdict.class, "effective marks criteria");
    register(EntryFlag.class, "kind rule says");
    register(Finding.class, "says answer parts");
    register(Command.Erase.Answer.class, "place field");
    register(SamplingFrame.class, "from to concept");
    register(Command.AgreeActions.Agreed.class, "what agency person by");

    // --- commands, serialised to recognise a repeated request ---
    register(Command.Refer.class, "Refer", "type agency facts answers");
    register(Command.CallMeeting.class, "CallMeeting", "body startsAt mode");
    register(Command.OpenReview.class, "OpenReview", "type agency facts answers");
    register(Command.RecordFacts.class, "RecordFacts", "facts");
    register(Command.NameAgencies.class, "NameAgencies", "review agencies");
    register(Command.AskAgencies.class, "AskAgencies", "review step agencies contacts words days");
    register(Command.RemindAgencies.class, "RemindAgencies", "review step agencies");
    register(
        Command.AgreeActions.class,
        "AgreeActions",
        "review step recommendation recommends actions");
    register(Command.ChangeAction.class, "ChangeAction", "action agency person by reason");
    register(Command.ReportAction.class, "ReportAction", "action progress text");
    register(Command.RemindActions.class, "RemindActions", "actions");
    register(Command.AnswerAction.class, "AnswerAction", "action accepts text");
    register(Command.DoStep.class, "DoStep", "review step agency answer answers");
    register(Command.SendNotice.class, "SendNotice", "review step");
    register(Command.SaveReturn.class, "SaveReturn", "review step agency answers seen");
    register(Command.SendReturn.class, "SendReturn", "review step agency answer answers seen");
    register(Command.TakeBackReturn.class, "TakeBackReturn", "review step agency");
    register(Command.AskForWord.class, "AskForWord", "review step agency manager answer seen");
    register(Command.HandBackReturn.class, "HandBackReturn", "review step agency reason");
    register(Command.Decide.class, "Decide", "review step option answers");
    register(Command.Endorse.class, "Endorse", "review step outcome answers");
    register(Command.PlanDay.class, "PlanDay", "review step on");
    register(Command.Extend.class, "Extend", "review step rule until reason");
    register(Command.RaiseDisagreement.class, "RaiseDisagreement", "review step reason");
    register(Command.EscalateDisagreement.class, "EscalateDisagreement", "review step rung reason");
    register(Command.SettleDisagreement.class, "SettleDisagreement", "review step option answers");
    register(Command.Correct.class, "Correct", "place field value");
    register(Command.NoteScrutiny.class, "NoteScrutiny", "note text");
    register(Command.AnswerChallenge.class, "AnswerChallenge", "place text");
    register(Command.Agree.class, "Agree", "review step act to until reason answers");
    register(Command.AnswerRecord.class, "AnswerRecord", "place answer text");
    register(Command.SetAside.class, "SetAside", "instead reason");
    register(Command.AttachFile.class, "AttachFile", "review step agency replaces name hash");
    register(Command.TakePart.class, "TakePart", "person agency contact");
    register(Command.EndPart.class, "EndPart", "person agency");
    register(Command.MoveMeeting.class, "MoveMeeting", "startsAt");
    register(Command.CallOffMeeting.class, "CallOffMeeting", "reason");
    register(Command.LinkMeeting.class, "LinkMeeting", "link");
    register(Command.AnswerInvitation.class, "AnswerInvitation", "person comes deputy");
    register(Command.WriteMinutes.class, "WriteMinutes", "part text seen");
    register(Command.SendMinutes.class, "SendMinutes", "chair");
    register(Command.AnswerMinutes.class, "AnswerMinutes", "place confirms reason");
    register(Command.Erase.class, "Erase", "values reason");
    register(Command.PlaceHold.class, "PlaceHold", "reason");
    register(Command.LiftHold.class, "LiftHold", "reason");
    register(Command.EraseRecord.class, "EraseRecord", "");
    register(Command.EraseItems.class, "EraseItems", "items reason");
    register(Command.DoDuty.class, "DoDuty", "duty note");
    register(Command.TakeBackDuty.class, "TakeBackDuty", "duty place");
    register(Command.DrawSample.class, "DrawSample", "frame size seed");
    register(Command.MoveCases.class, "MoveCases", "version cases");
    register(Command.AskAccess.class, "AskAccess", "reference reason");
    register(Command.GiveAccess.class, "GiveAccess", "person until");
    register(Command.RefuseAccess.class, "RefuseAccess", "person reason");
    register(Command.EndAccess.class, "EndAccess", "person reason");
    register(Command.AgreeOnAccess.class, "AgreeOnAccess", "person act until reason");
    register(Command.DeclareConflict.class, "DeclareConflict", "person reason");
    register(Command.EndConflict.class, "EndConflict", "person reason");
    register(Command.Declare.class, "Declare", "person declarations");
    register(Command.ListItem.class, "ListItem", "reference review step");
    register(Command.Arrive.class, "Arrive", "person as mode seat");
    register(Command.Depart.class, "Depart", "person");
    register(Command.AttendOtherwise.class, "AttendOtherwise", "as");
    register(Command.DeclareInterest.class, "DeclareInterest", "item person");
    register(Command.Invite.class, "Invite", "item person");
    register(Command.EndInvitation.class, "EndInvitation", "item person");
    register(Command.TakeChair.class, "TakeChair", "person");
    register(Command.DecideItem.class, "DecideItem", "item option answers votes adopts");
    register(Command.DisagreeOnItem.class, "DisagreeOnItem", "item reason votes");
    register(Command.CorrectAttendance.class, "CorrectAttendance", "place");
    register(Command.NamePerson.class, "NamePerson", "person name address");
    register(
        Command.InvitePerson.class,
        "InvitePerson",
        "name address telephone agency holding from until answers handOver");
    register(Command.InviteAgain.class, "InviteAgain", "person handOver");
    register(Command.WithdrawInvitation.class, "WithdrawInvitation", "person");
    register(Command.ComeIn.class, "ComeIn", "invited");
    register(Command.ConfirmAccount.class, "ConfirmAccount", "request");
    register(Command.DeclineAccount.class, "DeclineAccount", "request handOver");
    register(Command.SayHowToReach.class, "SayHowToReach", "person telephone cover");
    register(CoverPeriod.class, "by from until");
    register(Command.ChooseMail.class, "ChooseMail", "daily");
    register(Command.SendAgain.class, "SendAgain", "mail");
    register(Command.TellProgram.class, "TellProgram", "address kinds");
    register(Command.RenewCallbackSecret.class, "RenewCallbackSecret", "callback");
    register(Command.TellProgramNoMore.class, "TellProgramNoMore", "callback");
    register(Command.TellProgramAgain.class, "TellProgramAgain", "change");
    register(Command.Appoint.class, "Appoint", "person agency holding from until answers");
    register(Command.EndAppointment.class, "EndAppointment", "appointment until because reason");
    register(Command.WithdrawAppointment.class, "WithdrawAppointment", "place reason");
    register(Command.CloseDays.class, "CloseDays", "from until name");
    register(Command.OpenDays.class, "OpenDays", "place reason");
    register(Command.AnswerDays.class, "AnswerDays", "place agrees reason");
    register(Command.BeginDraft.class, "BeginDraft", "version text");
    register(Command.BeginWithTemplate.class, "BeginWithTemplate", "template");
    register(Command.BeginWithBundledVersion.class, "BeginWithBundledVersion", "version");
    register(Command.ReviseDraft.class, "ReviseDraft", "draft seen text examples");
    register(Command.UndoRevision.class, "UndoRevision", "draft revision");
    register(Command.UndoUpTo.class, "UndoUpTo", "draft revision upTo");
    register(Command.SetDraftAside.class, "SetDraftAside", "draft");
    register(Command.ThrowAwayDrafts.class, "ThrowAwayDrafts", "drafts");
    register(Command.TakeUpDraft.class, "TakeUpDraft", "draft");
    register(Command.UpdateDraft.class, "UpdateDraft", "draft keeps");
    register(Command.UpdateDraftTo.class, "UpdateDraftTo", "draft keeps version");
    register(Command.SendDraft.class, "SendDraft", "draft seen from summary");
    register(Command.ProposeText.class, "ProposeText", "text examples from summary undoes");
    register(Command.ApproveVersion.class, "ApproveVersion", "version text");
    register(Command.ReturnVersion.class, "ReturnVersion", "version text reason");
    register(Command.WithdrawVersion.class, "WithdrawVersion", "version reason");
    register(Command.ConfirmReading.class, "ConfirmReading", "rule");
  }

  private StoredNames() {}

  /** Returns the stored name of an event, value, holding or command type. */
  public static String of(Class<?> type) {
    return lookUp(TYPES, type);
  }

  /** Returns the stored name of a record component, given its Java name. */
  public static String component(Class<?> type, String part) {
    return lookUp(lookUp(COMPONENTS, type), part);
  }

  private static <K, V> V lookUp(Map<K, V> names, K wanted) {
    V name = names.get(wanted);
    if (name == null) {
      throw new IllegalStateException(wanted + " is to be stored and has no name in StoredNames");
    }
    return name;
  }

  private static void register(Class<?> type, String name, String parts) {
    TYPES.put(type, name);
    register(type, parts);
  }

  private static void register(Class<?> type, String parts) {
    String[] stored = parts.isEmpty() ? new String[0] : parts.split(" ", -1);
    RecordComponent[] java = type.getRecordComponents();
    if (java.length != stored.length) {
      throw new IllegalStateException("StoredNames names other parts than " + type + " has");
    }
    Map<String, String> names = new HashMap<>();
    for (int i = 0; i < java.length; i++) {
      names.put(java[i].getName(), stored[i]);
    }
    COMPONENTS.put(type, names);
  }
}
