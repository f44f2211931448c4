package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.SealedTypes;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.junit.jupiter.api.Test;

/**
 * Fails when a journal event or a command can hold text and {@link ConfidentialityIT} has no canary
 * for it. To fix that, add a row to {@link Canary}, store it in a scenario and list it here.
 */
class CanaryCoverageTest {
  /** Strings with these names are ids. A string with any other name counts as text. */
  private static final Set<String> IDS =
      Set.of(
          "action",
          "actions",
          "adoptedAs",
          "agencies",
          "agency",
          "answer",
          "appointment",
          "audit",
          "body",
          "webhook",
          "business",
          "standing",
          "subject",
          "caseId",
          "caseReference",
          "referral",
          "cases",
          "change",
          "concept",
          "contacts",
          "declarations",
          "draft",
          "drafts",
          "drawn",
          "duty",
          "ended",
          "field",
          "hash",
          "instead",
          "item",
          "items",
          "numbers",
          "kinds",
          "mail",
          "meeting",
          "member",
          "newContacts",
          "addressedBy",
          "attended",
          "finding",
          "findings",
          "themes",
          "option",
          "organisation",
          "outcome",
          "part",
          "populationHash",
          "proposal",
          "recommendation",
          "reference",
          "restore",
          "review",
          "reviews",
          "rule",
          "seat",
          "section",
          "sections",
          "seen",
          "step",
          "template",
          "to",
          "type");

  /** For each canary, the commands that store it and the events that hold it. */
  private static final Map<Canary, String> COVERED =
      Map.<Canary, String>ofEntries(
          Map.entry(Canary.SUBJECT_NAME, "FactsRecorded"),
          Map.entry(Canary.NARRATIVE, "Refer ReviewOpened"),
          Map.entry(Canary.DECLINE_REASON, "DeclineReferral DeclineReferrals"),
          Map.entry(
              Canary.REFERRAL_ERASURE_REASON, "EraseReferral HoldReferral PublicReferralHandled"),
          Map.entry(Canary.FURTHER_REFERRAL, "ReferralAdded PersonReferred FactsReferred"),
          Map.entry(Canary.RELATIVE_NAME, "AddRelative RelativeAdded"),
          Map.entry(Canary.FURTHER_SUBJECT, "RecordSubject SubjectRecorded"),
          Map.entry(Canary.RELATIVE_NOTE, "ChangeFamilyMember FamilyMemberChanged"),
          Map.entry(Canary.REVIEW_UNDER_WAY, "AddReviewUnderWay"),
          Map.entry(Canary.OTHER_REVIEW_NARRATIVE, "OpenReview"),
          Map.entry(Canary.SET_ASIDE_REASON, "VoidCase CaseVoided"),
          Map.entry(Canary.REQUEST_TO_RESPONDENT, "AskAgencies RequestReturns AgenciesAsked"),
          Map.entry(
              Canary.RETURN_PROPOSAL,
              "ProposeColleague ColleagueProposed RequestMoreTime MoreTimeRequested AnswerReturnProposal"
                  + " ReturnProposalAnswered CloseReturn ReturnClosed ChangeReturnDueDate"
                  + " RecordNilReturn RestrictReturn ReturnRestricted"),
          Map.entry(Canary.QUESTION_TO_AGENCY, "AskQuestion AskToSearchAgain QuestionAsked"),
          Map.entry(Canary.REPLY_TO_QUESTION, "ReplyToQuestion QuestionReplied"),
          Map.entry(Canary.RETURN, "SendReturn StepDone"),
          Map.entry(Canary.RETURN_SENDER, "UploadReturn ReturnUploaded"),
          Map.entry(Canary.RETURN_FILE, "AttachFile FileAttached"),
          Map.entry(Canary.RETURN_CORRECTION, "Correct Corrected"),
          Map.entry(Canary.DRAFT_RETURN, "SaveReturn"),
          Map.entry(Canary.MANAGER_COMMENT, "HandBackReturn"),
          Map.entry(Canary.STEP_ANSWER, "DoStep SendPack"),
          Map.entry(Canary.OVERRIDE_REASON, "DecisionScheduled"),
          Map.entry(Canary.DECISION_REASONS, "DecideItem DecisionMade"),
          Map.entry(Canary.COMMENT_ON_DECISION_RECORD, "AnswerMeetingRecord MeetingRecordAnswered"),
          Map.entry(Canary.ENDORSEMENT, "Endorse EndorsementGiven"),
          Map.entry(Canary.DISAGREEMENT, "DisagreeOnItem RaiseDisagreement DisagreementRaised"),
          Map.entry(Canary.ESCALATION, "EscalateDisagreement DisagreementEscalated"),
          Map.entry(Canary.SETTLEMENT, "SettleDisagreement DisagreementSettled"),
          Map.entry(Canary.EXTENSION_REASON, "ExtendDeadline DeadlineExtended"),
          Map.entry(Canary.DELAY_REASON, "StartDelay DelayStarted ReviewDelay DelayReviewed"),
          Map.entry(Canary.PAUSE_ASKED_BY, "PauseContact ContactPaused"),
          Map.entry(Canary.PROCEEDINGS_UPDATE, "UpdateProceedings ProceedingsUpdated"),
          Map.entry(Canary.MEMBER_AGREEMENT, "AgreeAsMember MemberAgreed"),
          Map.entry(Canary.BLIND_DECISION, "Decide"),
          Map.entry(Canary.CANDIDATE, "RecordCandidate InviteReviewer CandidateRecorded"),
          Map.entry(Canary.REASON_FOR_CHOICE, "AppointReviewer ReviewerAppointed"),
          Map.entry(Canary.REVIEWER_REMOVAL_REASON, "RemoveReviewer ReviewerRemoved"),
          Map.entry(Canary.COST, "RecordCost CostRecorded"),
          Map.entry(Canary.REQUEST_TO_REVIEWER, "AskReviewer ReviewerAsked"),
          Map.entry(Canary.REVIEWER_REPLY, "ReplyAsReviewer ReviewerReplied"),
          Map.entry(
              Canary.RELEASE_TEXT,
              "PrepareRelease ReleasePrepared PublishRelease ReleasePublished"),
          Map.entry(Canary.MATCH_REASON, "SubmitRelease ReleaseSubmitted"),
          Map.entry(Canary.SHARING_REASON, "ConfirmMatches MatchesConfirmed"),
          Map.entry(Canary.MEETING_MATCH_REASON, "SubmitMeeting MeetingSubmitted"),
          Map.entry(
              Canary.RELEASE_REASON,
              "ReturnRelease ReleaseReturned WithdrawRelease ReleaseWithdrawn"),
          Map.entry(Canary.FINDING, "RecordFinding ClassifyFinding FindingRecorded"),
          Map.entry(Canary.LEARNING_EVENT, "ArrangeLearningMeeting LearningMeetingArranged"),
          Map.entry(Canary.ATTENDEE, "NameAttendee AttendeeNamed"),
          Map.entry(Canary.BRIEFING, "ConfirmLearningShared LearningShared"),
          Map.entry(Canary.PARTICIPANT, "AddParticipants ParticipantAdded"),
          Map.entry(Canary.SHARED_NOTE, "AddCaseNote CaseNoteAdded"),
          Map.entry(Canary.LOG_ENTRY, "AddLogEntry LogEntryAdded"),
          Map.entry(Canary.CHASE_CALL, "RecordCall"),
          Map.entry(Canary.LOG_TO_DO, "ToDoSet"),
          Map.entry(Canary.LOG_EMAIL, "LogFileAttached"),
          Map.entry(Canary.REPORT_TEXT, "SaveReportSection ReportSectionSaved"),
          Map.entry(Canary.PERIOD_REPORT_TEXT, "WriteSection"),
          Map.entry(
              Canary.COMMENT_ON_REPORT,
              "ReturnReport ReportReturned RedirectReport ReportRedirected"),
          Map.entry(
              Canary.AUDIT_QUESTION, "SetAuditQuestions CopyAuditQuestions AuditQuestionsSet"),
          Map.entry(Canary.AUDIT_SUBJECT, "RecordAuditSubject AuditSubjectRecorded"),
          Map.entry(Canary.AUDIT_ANSWER, "AuditFormSent"),
          Map.entry(Canary.AUDIT_CONCERN, "RaiseAuditConcern AuditConcernRaised"),
          Map.entry(Canary.AUDIT_CONCERN_ACTION, "UpdateAuditConcern AuditConcernUpdated"),
          Map.entry(Canary.AUDIT_MODERATION, "AuditModerated"),
          Map.entry(Canary.DRAFT_MESSAGE, "CirculateDraft DraftCirculated"),
          Map.entry(Canary.FACT_CHECK_REQUEST, "ProposeFactCheck FactCheckProposed"),
          Map.entry(Canary.FACT_CHECK_REFUSAL, "DeclineFactCheck FactCheckDeclined"),
          Map.entry(Canary.FACT_CHECK_MESSAGE, "SendFactCheck DraftSentToAgency"),
          Map.entry(Canary.COMMENT_ON_DRAFT, "CommentOnDraft DraftCommented"),
          Map.entry(Canary.ANSWER_TO_COMMENT, "AnswerComment CommentAnswered"),
          Map.entry(Canary.SCRUTINY_NOTE, "NoteScrutiny ScrutinyNoted"),
          Map.entry(Canary.OWN_DECISION, "RecordOwnDecision OwnDecisionRecorded"),
          Map.entry(Canary.DRAFT_WORKSHEET, "SaveWorksheet WorksheetSaved"),
          Map.entry(Canary.FILED_WORKSHEET, "WorksheetFiled"),
          Map.entry(Canary.DRAFT_AUDIT_REPORT, "SaveScrutinyReport ScrutinyReportDrafted"),
          Map.entry(Canary.AUDIT_REPORT, "ScrutinyReportSubmitted"),
          Map.entry(Canary.DIARY_NOTE, "SaveDiaryEntry DiaryEntryAdded"),
          Map.entry(Canary.CHALLENGE_ANSWER, "AnswerChallenge ChallengeAnswered"),
          Map.entry(Canary.AUDIT_DISAGREEMENT, "DecisionChallenged RecordPanelDisagreement"),
          Map.entry(Canary.JOINING_LINK, "SetMeetingLink MeetingDetailsSet"),
          Map.entry(Canary.MEETING_VENUE, "SetMeetingDetails ChangeMeeting"),
          Map.entry(Canary.MEETING_FILE, "MeetingFileAttached"),
          Map.entry(Canary.BUSINESS_ITEM, "AddItem ChangeItem ItemRaised ItemChanged"),
          Map.entry(Canary.BUSINESS_PAPER, "PaperAttached"),
          Map.entry(Canary.MOTION, "PutMotion MotionPut"),
          Map.entry(Canary.BUSINESS_OUTCOME, "CloseItem ItemClosed"),
          Map.entry(
              Canary.PUBLIC_QUESTION,
              "RecordQuestion AnswerQuestion QuestionReceived QuestionAnswered"),
          Map.entry(Canary.STREAM_LINK, "SetStream StreamLinked"),
          Map.entry(Canary.CANCELLATION_REASON, "CancelMeeting MeetingCancelled"),
          Map.entry(Canary.MINUTES_ON_CASE, "WriteMinutes MinutesSent"),
          Map.entry(Canary.COMMENT_ON_MINUTES, "AnswerMinutes MinutesAnswered"),
          Map.entry(Canary.RECOMMENDATION, "Recommended"),
          Map.entry(Canary.PROPOSED_RECOMMENDATION, "ProposeRecommendation RecommendationProposed"),
          Map.entry(Canary.PROPOSED_ACTION, "ProposeActions ActionProposed"),
          Map.entry(Canary.RECOMMENDATION_RESPONSE, "AnswerRecommendation RecommendationAnswered"),
          Map.entry(Canary.ACTION_TIME_REASON, "RequestActionTime ActionTimeRequested"),
          Map.entry(Canary.ACTION_TIME_REFUSAL, "DeclineActionTime ActionTimeDeclined"),
          Map.entry(Canary.ACTION_MEASURE, "SetMeasure MeasureSet"),
          Map.entry(Canary.IMPACT_METHOD, "BookImpactCheck ImpactCheckBooked"),
          Map.entry(Canary.IMPACT_EVIDENCE, "RecordImpact ImpactChecked"),
          Map.entry(Canary.CONTACT_DETAIL, "ChangeContactDetails ContactDetailsRecorded"),
          Map.entry(Canary.PRACTITIONER_NAME, "AddPractitioner"),
          Map.entry(Canary.CONTACT_NOTE, "NoteContact ContactNoted"),
          Map.entry(Canary.CONTACT_STEP_NOTE, "RecordContact ContactMade"),
          Map.entry(Canary.PROMISE, "MakePromise PromiseMade"),
          Map.entry(Canary.PROMISE_OUTCOME, "ClosePromise PromiseClosed"),
          Map.entry(Canary.ACTION, "AgreeActions ActionAgreed"),
          Map.entry(Canary.ACTION_CHANGE_REASON, "ChangeAction ActionChanged"),
          Map.entry(Canary.ACTION_PROGRESS, "ReportAction ActionReported"),
          Map.entry(Canary.ACTION_FEEDBACK, "AnswerAction ActionAnswered"),
          Map.entry(Canary.CONFLICT_REASON, "DeclareConflict LeaveOutCase ConflictDeclared"),
          Map.entry(Canary.CONFLICT_END_REASON, "EndConflict ConflictEnded"),
          Map.entry(Canary.LIFT_REASON, "LiftProtection ProtectionReviewed"),
          Map.entry(Canary.ALLOW_REASON, "AllowPhrase"),
          Map.entry(
              Canary.GRANTED_REQUEST_REASON, "RequestAccess RequestPanelAccess AccessRequested"),
          Map.entry(
              Canary.ACCESS_REFUSAL_REASON,
              "RefuseAccess AccessRefused ApproveAccessDecision AccessDecisionApproved"),
          Map.entry(Canary.ACCESS_END_REASON, "RevokeAccess AccessRevoked"),
          Map.entry(Canary.HISTORY_REMOVAL_REASON, "RemoveHistory RemoveAllHistory HistoryRemoved"),
          Map.entry(Canary.HOLD_REASON, "PlaceHold HoldPlaced LiftHold HoldLifted"),
          Map.entry(Canary.APPOINTMENT_END_REASON, "EndAppointment AppointmentEnded"),
          Map.entry(Canary.ERASURE_REASON, "Erase EraseItems ValuesErased"));

  /** By reason, the kinds that need no canary. */
  private static final Map<String, String> EXEMPT =
      Map.of(
          "The staff directory, which is about no case and is shared within the partnership",
          "NamePerson PersonNamed InvitePerson SetContactDetails ContactDetailsSet Appoint Appointed"
              + " WithdrawAppointment ChangeAccount AccountConfirmationRequested OrganisationRecorded",
          "The policy and its approval, which hold no personal data",
          "BeginDraft ReviseDraft SubmitDraft ProposeText ApproveVersion ReturnVersion"
              + " WithdrawVersion PolicySubmitted PolicyApproved PolicyReturned PolicyWithdrawn"
              + " InterpretationConfirmed",
          "The office calendar and recurring duties, which belong to no case",
          "CloseDays ReopenDays DecideCalendarChange DaysClosed DaysReopened CalendarChangeDecided DoDuty DoDutyForPeriod DutyDone",
          "The privacy notice, which is about no case and is written to be published",
          "SavePrivacyNotice PrivacyNoticeSaved",
          "A webhook's URL or a sample's random seed",
          "RegisterWebhook WebhookSwitched DrawSample SampleDrawn TakeScrutinySample ScrutinySampleTaken",
          "Stores its answers in the same events as a referral, which have canaries",
          "RecordFacts AcceptReferral",
          "Holds an area or a reason, for the readers of CaseVoided or ChallengeAnswered, which have canaries",
          "EndReviewEarly ReviewEndedEarly PassOn CasePassedOn AcceptAsLedElsewhere DecideAgain DecisionReopened",
          "Holds only dates, codes or the ids of questions or steps",
          "RecordDeath PublicReferralRedacted SendNotices ReviewContinued JointAuditJoined RemindOfTasks TaskChased",
          "Its only text is copied from AccessDecisionApproved, which has a canary",
          "AccessGranted",
          "Quotes findings and actions, which have canaries, once one of their readers sends them for approval. PeriodReportTest checks their erasure",
          "ReportFiguresFrozen");

  @Test
  void every_kind_that_can_hold_text_has_a_canary_or_a_reason() {
    List<String> holdingText =
        Stream.of(JournalEvent.class, Command.class)
            .flatMap(SealedTypes::leaves)
            .distinct()
            .filter(CanaryCoverageTest::holdsText)
            .map(Class::getSimpleName)
            .toList();
    Stream<String> accountedFor =
        Stream.concat(COVERED.values().stream(), EXEMPT.values().stream())
            .flatMap(names -> Arrays.stream(names.split(" ")));

    assertThat(accountedFor).containsExactlyInAnyOrderElementsOf(holdingText);
  }

  private static boolean holdsText(Class<?> kind) {
    return Arrays.stream(kind.getRecordComponents())
        .anyMatch(component -> isText(component, component.getGenericType(), kind));
  }

  private static boolean isText(RecordComponent component, Type type, Class<?> kind) {
    if (type instanceof ParameterizedType container) {
      return Arrays.stream(container.getActualTypeArguments())
          .anyMatch(element -> isText(component, element, kind));
    }
    if (type instanceof Class<?> part && part.isRecord() && kind.equals(part.getEnclosingClass())) {
      return holdsText(part);
    }
    return type == Value.class || (type == String.class && !IDS.contains(component.getName()));
  }
}
