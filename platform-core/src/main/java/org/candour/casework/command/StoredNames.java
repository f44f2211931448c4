package org.candour.casework.command;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import org.candour.body.Actor;
import org.candour.body.Attendee;
import org.candour.body.ChairTurn;
import org.candour.body.SeatTerms;
import org.candour.body.appointment.Covering;
import org.candour.body.appointment.Deputises;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.HoldsSeat;
import org.candour.body.appointment.WorksFor;
import org.candour.criteria.Finding;
import org.candour.criteria.Value;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.journal.AttachedFile;
import org.candour.journal.EntryContent;
import org.candour.journal.Happening;
import org.candour.journal.Mark;
import org.candour.journal.Sitting;
import org.candour.journal.Stamp;
import org.candour.journal.Verdict;
import org.candour.quorum.vote.Vote;
import org.candour.tenancy.PersonId;

/**
 * The serialised names of journal types and their record components.
 *
 * <p>A stored name never changes, even if the Java type or component is renamed. Component names
 * are listed in declaration order.
 */
public final class StoredNames {
  private static final Map<Class<?>, String> TYPES = new HashMap<>();
  private static final Map<Class<?>, Map<String, String>> PARTS = new HashMap<>();

  static {
    // --- events ---
    name(Happening.CaseOpened.class, "case-opened", "reference");
    name(Happening.FactsRecorded.class, "facts-recorded", "answers");
    name(Happening.ReviewOpened.class, "review-opened", "review type agency answers");
    name(Happening.AgenciesNamed.class, "agencies-named", "review agencies");
    name(Happening.AgenciesAsked.class, "agencies-asked", "review step agencies by again answers");
    name(
        Happening.StepDone.class,
        "step-done",
        "review step agency answer answers writtenBy notice");
    name(Happening.NoticeSent.class, "notice-sent", "review step to");
    name(Happening.Recommended.class, "recommended", "recommendation review step answers");
    name(
        Happening.ActionAgreed.class,
        "action-agreed",
        "action review step recommendation agency person by answers");
    name(Happening.ActionReported.class, "action-reported", "action progress answers");
    name(Happening.ActionChanged.class, "action-changed", "action agency person by answers");
    name(Happening.ActionsReminded.class, "actions-reminded", "actions");
    name(Happening.ActionAnswered.class, "action-answered", "action accepted answers");
    name(
        Happening.SittingPlanned.class,
        "sitting-planned",
        "review step body meeting item on answers");
    name(Happening.DayPlanned.class, "day-planned", "review step on");
    name(
        Happening.DecisionMade.class, "decision-made", "review step option answers sitting adopts");
    name(
        Happening.EndorsementGiven.class,
        "endorsement-given",
        "review step outcome answers sitting");
    name(Happening.Extended.class, "extended", "review step rule until answers");
    name(Happening.DisagreementRaised.class, "disagreement-raised", "review step answers sitting");
    name(
        Happening.DisagreementEscalated.class,
        "disagreement-escalated",
        "review step rung answers sitting");
    name(
        Happening.DisagreementSettled.class,
        "disagreement-settled",
        "review step option answers sitting adopts");
    name(Happening.Corrected.class, "corrected", "place field answers");
    name(Happening.ValuesErased.class, "values-erased", "erased answers");
    name(
        Happening.AttendanceCorrected.class,
        "attendance-corrected",
        "review step body meeting item sitting");
    name(Happening.ScrutinyNoted.class, "scrutiny-noted", "note answers");
    name(Happening.ChallengeAnswered.class, "challenge-answered", "place answers");
    name(Happening.Agreed.class, "agreed", "review step act to until answers");
    name(Happening.RecordAnswered.class, "record-answered", "place answer answers");
    name(Happening.SittingCalledOff.class, "sitting-called-off", "review step body meeting item");
    name(Happening.HoldPlaced.class, "hold-placed", "meeting person answers");
    name(Happening.HoldLifted.class, "hold-lifted", "meeting person answers");
    name(Happening.RetentionEnded.class, "retention-ended", "meeting person");
    name(Happening.CaseSetAside.class, "case-set-aside", "instead answers");
    name(Happening.GoesByVersion.class, "goes-by-version", "version reviews");
    name(Happening.FileAttached.class, "file-attached", "review step agency file answers");
    name(Happening.MeetingFileAttached.class, "meeting-file-attached", "meeting file answers");
    name(Happening.TakesPart.class, "takes-part", "agency person contact");
    name(Happening.TakesPartNoLonger.class, "takes-part-no-longer", "agency person");
    name(Happening.ConflictDeclared.class, "conflict-declared", "person answers");
    name(Happening.ConflictEnded.class, "conflict-ended", "person answers");
    name(Happening.DeclarationsMade.class, "declarations-made", "person declarations");
    name(Happening.AccessAsked.class, "access-asked", "person answers");
    name(Happening.AccessGiven.class, "access-given", "person until answers");
    name(Happening.AccessRefused.class, "access-refused", "person answers");
    name(Happening.AccessEnded.class, "access-ended", "person answers");
    name(Happening.AnswerAgreed.class, "answer-agreed", "person act until answers");
    name(Happening.MeetingCalled.class, "meeting-called", "meeting startsAt mode");
    name(Happening.MeetingMoved.class, "meeting-moved", "meeting startsAt");
    name(Happening.MeetingCalledOff.class, "meeting-called-off", "meeting answers");
    name(Happening.MeetingLinked.class, "meeting-linked", "meeting answers");
    name(Happening.MeetingAnswered.class, "meeting-answered", "meeting person comes deputy");
    name(Happening.MinutesSent.class, "minutes-sent", "meeting chair answers");
    name(
        Happening.MinutesAnswered.class,
        "minutes-answered",
        "meeting place hash confirmed answers");
    name(Happening.ItemListed.class, "item-listed", "meeting item caseId review step");
    name(Happening.Arrived.class, "arrived", "meeting person agency seat as mode");
    name(Happening.Departed.class, "departed", "meeting person");
    name(Happening.ChairTaken.class, "chair-taken", "meeting person");
    name(Happening.InterestDeclared.class, "interest-declared", "meeting item person");
    name(Happening.DutyDone.class, "duty-done", "duty answers");
    name(Happening.Invited.class, "invited", "meeting item person");
    name(Happening.InvitationEnded.class, "invitation-ended", "meeting item person");
    name(Happening.ItemConcluded.class, "item-concluded", "meeting item option");
    name(Happening.PersonNamed.class, "person-named", "person answers");
    name(Happening.PersonInvited.class, "person-invited", "person");
    name(Happening.InvitationAccepted.class, "invitation-accepted", "invited person");
    name(Happening.InvitationWithdrawn.class, "invitation-withdrawn", "person");
    name(
        Happening.AccountConfirmationRequested.class,
        "account-confirmation-requested",
        "invited person verified answers");
    name(Happening.AccountConfirmed.class, "account-confirmed", "request");
    name(Happening.AccountDeclined.class, "account-declined", "request");
    name(Happening.HowToReach.class, "how-to-reach", "person answers");
    name(
        Happening.Appointed.class,
        "appointed",
        "appointment person agency holding from until answers");
    name(
        Happening.AppointmentEnded.class,
        "appointment-ended",
        "appointment until atOnce because answers");
    name(
        Happening.SampleDrawn.class,
        "sample-drawn",
        "seed size concept from to population populationHash drawn");
    name(Happening.PolicySent.class, "policy-sent", "version from text writers");
    name(Happening.PolicyApproved.class, "policy-approved", "version text");
    name(Happening.PolicyReturned.class, "policy-returned", "version text answers");
    name(Happening.PolicyWithdrawn.class, "policy-withdrawn", "version text answers");
    name(Happening.ReadingConfirmed.class, "reading-confirmed", "rule reading");
    name(Happening.ProgramTold.class, "program-told", "callback server kinds told");
    name(Happening.DatabaseRestored.class, "database-restored", "restore backup kept lost hash");
    name(Happening.DaysClosed.class, "days-closed", "from until name");
    name(Happening.DaysOpened.class, "days-opened", "place clears answers");
    name(Happening.DaysAnswered.class, "days-answered", "place agreed answers");

    // --- values ---
    name(Value.Rows.class, "rows", "rows");
    name(Value.Personal.class, "personal", "id commitment content");
    name(Value.YesNo.class, "yes-no", "yes");
    name(Value.Choice.class, "choice", "option");
    name(Value.Moment.class, "moment", "when");
    name(Value.Partly.class, "partly", "year month");
    name(Value.Whole.class, "whole", "amount");
    name(Value.Text.class, "text", "text");
    name(Value.Nil.class, "nil", "");
    name(Value.NotKnown.class, "not-known", "");
    name(Value.Erased.class, "erased", "");

    // --- holdings ---
    name(HoldsPost.class, "holds-post", "post");
    name(HoldsSeat.class, "holds-seat", "body seat");
    name(Deputises.class, "deputises", "body seat");
    name(WorksFor.class, "works-for", "agency");

    // --- nested types ---
    name(EntryContent.class, "stamp what verdict");
    name(PersonId.class, "value");
    name(Happening.Erasure.class, "place field value");
    name(AttachedFile.class, "id type length sealed replaces");
    name(Sitting.class, "body meeting item place hash chair present votes withdrawn filled aside");
    name(Attendee.class, "person agency agencyTags posts seat seatTags as mode shownAs terms");
    name(SeatTerms.class, "name agency places counts votes");
    name(Vote.class, "person seat ballot");
    name(ChairTurn.class, "post id");
    name(Stamp.class, "happened recorded by basis framework calendar");
    name(Actor.class, "person capacity");
    name(Verdict.class, "effective marks criteria");
    name(Mark.class, "kind rule says");
    name(Finding.class, "says answer parts");
    name(Command.Erase.Answer.class, "place field");
    name(SamplingFrame.class, "from to concept");
    name(Command.AgreeActions.Agreed.class, "what agency person by");

    // --- commands, serialised to recognise a repeated request ---
    name(Command.Refer.class, "Refer", "type agency facts answers");
    name(Command.CallMeeting.class, "CallMeeting", "body startsAt mode");
    name(Command.OpenReview.class, "OpenReview", "type agency facts answers");
    name(Command.RecordFacts.class, "RecordFacts", "facts");
    name(Command.NameAgencies.class, "NameAgencies", "review agencies");
    name(Command.AskAgencies.class, "AskAgencies", "review step agencies contacts words days");
    name(Command.RemindAgencies.class, "RemindAgencies", "review step agencies");
    name(
        Command.AgreeActions.class,
        "AgreeActions",
        "review step recommendation recommends actions");
    name(Command.ChangeAction.class, "ChangeAction", "action agency person by reason");
    name(Command.ReportAction.class, "ReportAction", "action progress text");
    name(Command.RemindActions.class, "RemindActions", "actions");
    name(Command.AnswerAction.class, "AnswerAction", "action accepts text");
    name(Command.DoStep.class, "DoStep", "review step agency answer answers");
    name(Command.SendNotice.class, "SendNotice", "review step");
    name(Command.SaveReturn.class, "SaveReturn", "review step agency answers seen");
    name(Command.SendReturn.class, "SendReturn", "review step agency answer answers seen");
    name(Command.TakeBackReturn.class, "TakeBackReturn", "review step agency");
    name(Command.AskForWord.class, "AskForWord", "review step agency manager answer seen");
    name(Command.HandBackReturn.class, "HandBackReturn", "review step agency reason");
    name(Command.Decide.class, "Decide", "review step option answers");
    name(Command.Endorse.class, "Endorse", "review step outcome answers");
    name(Command.PlanDay.class, "PlanDay", "review step on");
    name(Command.Extend.class, "Extend", "review step rule until reason");
    name(Command.RaiseDisagreement.class, "RaiseDisagreement", "review step reason");
    name(Command.EscalateDisagreement.class, "EscalateDisagreement", "review step rung reason");
    name(Command.SettleDisagreement.class, "SettleDisagreement", "review step option answers");
    name(Command.Correct.class, "Correct", "place field value");
    name(Command.NoteScrutiny.class, "NoteScrutiny", "note text");
    name(Command.AnswerChallenge.class, "AnswerChallenge", "place text");
    name(Command.Agree.class, "Agree", "review step act to until reason answers");
    name(Command.AnswerRecord.class, "AnswerRecord", "place answer text");
    name(Command.SetAside.class, "SetAside", "instead reason");
    name(Command.AttachFile.class, "AttachFile", "review step agency replaces name hash");
    name(Command.TakePart.class, "TakePart", "person agency contact");
    name(Command.EndPart.class, "EndPart", "person agency");
    name(Command.MoveMeeting.class, "MoveMeeting", "startsAt");
    name(Command.CallOffMeeting.class, "CallOffMeeting", "reason");
    name(Command.LinkMeeting.class, "LinkMeeting", "link");
    name(Command.AnswerInvitation.class, "AnswerInvitation", "person comes deputy");
    name(Command.WriteMinutes.class, "WriteMinutes", "part text seen");
    name(Command.SendMinutes.class, "SendMinutes", "chair");
    name(Command.AnswerMinutes.class, "AnswerMinutes", "place confirms reason");
    name(Command.Erase.class, "Erase", "values reason");
    name(Command.PlaceHold.class, "PlaceHold", "reason");
    name(Command.LiftHold.class, "LiftHold", "reason");
    name(Command.EraseRecord.class, "EraseRecord", "");
    name(Command.EraseItems.class, "EraseItems", "items reason");
    name(Command.DoDuty.class, "DoDuty", "duty note");
    name(Command.TakeBackDuty.class, "TakeBackDuty", "duty place");
    name(Command.DrawSample.class, "DrawSample", "frame size seed");
    name(Command.MoveCases.class, "MoveCases", "version cases");
    name(Command.AskAccess.class, "AskAccess", "reference reason");
    name(Command.GiveAccess.class, "GiveAccess", "person until");
    name(Command.RefuseAccess.class, "RefuseAccess", "person reason");
    name(Command.EndAccess.class, "EndAccess", "person reason");
    name(Command.AgreeOnAccess.class, "AgreeOnAccess", "person act until reason");
    name(Command.DeclareConflict.class, "DeclareConflict", "person reason");
    name(Command.EndConflict.class, "EndConflict", "person reason");
    name(Command.Declare.class, "Declare", "person declarations");
    name(Command.ListItem.class, "ListItem", "reference review step");
    name(Command.Arrive.class, "Arrive", "person as mode seat");
    name(Command.Depart.class, "Depart", "person");
    name(Command.AttendOtherwise.class, "AttendOtherwise", "as");
    name(Command.DeclareInterest.class, "DeclareInterest", "item person");
    name(Command.Invite.class, "Invite", "item person");
    name(Command.EndInvitation.class, "EndInvitation", "item person");
    name(Command.TakeChair.class, "TakeChair", "person");
    name(Command.DecideItem.class, "DecideItem", "item option answers votes adopts");
    name(Command.DisagreeOnItem.class, "DisagreeOnItem", "item reason votes");
    name(Command.CorrectAttendance.class, "CorrectAttendance", "place");
    name(Command.NamePerson.class, "NamePerson", "person name address");
    name(
        Command.InvitePerson.class,
        "InvitePerson",
        "name address telephone agency holding from until answers handOver");
    name(Command.InviteAgain.class, "InviteAgain", "person handOver");
    name(Command.WithdrawInvitation.class, "WithdrawInvitation", "person");
    name(Command.ComeIn.class, "ComeIn", "invited");
    name(Command.ConfirmAccount.class, "ConfirmAccount", "request");
    name(Command.DeclineAccount.class, "DeclineAccount", "request handOver");
    name(Command.SayHowToReach.class, "SayHowToReach", "person telephone cover");
    name(Covering.class, "by from until");
    name(Command.ChooseMail.class, "ChooseMail", "daily");
    name(Command.SendAgain.class, "SendAgain", "mail");
    name(Command.TellProgram.class, "TellProgram", "address kinds");
    name(Command.RenewCallbackSecret.class, "RenewCallbackSecret", "callback");
    name(Command.TellProgramNoMore.class, "TellProgramNoMore", "callback");
    name(Command.TellProgramAgain.class, "TellProgramAgain", "change");
    name(Command.Appoint.class, "Appoint", "person agency holding from until answers");
    name(Command.EndAppointment.class, "EndAppointment", "appointment until because reason");
    name(Command.WithdrawAppointment.class, "WithdrawAppointment", "place reason");
    name(Command.CloseDays.class, "CloseDays", "from until name");
    name(Command.OpenDays.class, "OpenDays", "place reason");
    name(Command.AnswerDays.class, "AnswerDays", "place agrees reason");
    name(Command.BeginDraft.class, "BeginDraft", "version text");
    name(Command.BeginWithTemplate.class, "BeginWithTemplate", "template");
    name(Command.BeginWithBundledVersion.class, "BeginWithBundledVersion", "version");
    name(Command.ReviseDraft.class, "ReviseDraft", "draft seen text examples");
    name(Command.UndoRevision.class, "UndoRevision", "draft revision");
    name(Command.UndoUpTo.class, "UndoUpTo", "draft revision upTo");
    name(Command.SetDraftAside.class, "SetDraftAside", "draft");
    name(Command.ThrowAwayDrafts.class, "ThrowAwayDrafts", "drafts");
    name(Command.TakeUpDraft.class, "TakeUpDraft", "draft");
    name(Command.UpdateDraft.class, "UpdateDraft", "draft keeps");
    name(Command.UpdateDraftTo.class, "UpdateDraftTo", "draft keeps version");
    name(Command.SendDraft.class, "SendDraft", "draft seen from summary");
    name(Command.ProposeText.class, "ProposeText", "text examples from summary undoes");
    name(Command.ApproveVersion.class, "ApproveVersion", "version text");
    name(Command.ReturnVersion.class, "ReturnVersion", "version text reason");
    name(Command.WithdrawVersion.class, "WithdrawVersion", "version reason");
    name(Command.ConfirmReading.class, "ConfirmReading", "rule");
  }

  private StoredNames() {}

  /** Returns the stored name of an event, value, holding or command type. */
  public static String of(Class<?> type) {
    return known(TYPES, type);
  }

  /** Returns the stored name of a record component, given its Java name. */
  public static String part(Class<?> type, String part) {
    return known(known(PARTS, type), part);
  }

  private static <K, V> V known(Map<K, V> names, K wanted) {
    V name = names.get(wanted);
    if (name == null) {
      throw new IllegalStateException(wanted + " is to be stored and has no name in StoredNames");
    }
    return name;
  }

  private static void name(Class<?> type, String name, String parts) {
    TYPES.put(type, name);
    name(type, parts);
  }

  private static void name(Class<?> type, String parts) {
    String[] stored = parts.isEmpty() ? new String[0] : parts.split(" ", -1);
    RecordComponent[] java = type.getRecordComponents();
    if (java.length != stored.length) {
      throw new IllegalStateException("StoredNames names other parts than " + type + " has");
    }
    Map<String, String> names = new HashMap<>();
    for (int i = 0; i < java.length; i++) {
      names.put(java[i].getName(), stored[i]);
    }
    PARTS.put(type, names);
  }
}
