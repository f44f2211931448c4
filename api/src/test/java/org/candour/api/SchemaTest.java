package org.candour.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.assurance.audit.AuditFormResponse;
import org.candour.api.assurance.audit.AuditResponse;
import org.candour.api.assurance.learning.CaseLearningResponse;
import org.candour.api.assurance.learning.LearningCommandParser;
import org.candour.api.assurance.learning.LearningItemResponse;
import org.candour.api.assurance.learning.LearningResponse;
import org.candour.api.assurance.learning.SharedLearningResponse;
import org.candour.api.assurance.learning.SharingCommandParser;
import org.candour.api.assurance.learning.SurveyLinkResource;
import org.candour.api.assurance.learning.SurveyQuestionResponse;
import org.candour.api.assurance.scrutiny.SampleResponse;
import org.candour.api.assurance.scrutiny.ScrutinyAuditCommandParser;
import org.candour.api.assurance.scrutiny.ScrutinyAuditResponse;
import org.candour.api.assurance.scrutiny.WorksheetResponse;
import org.candour.api.assurance.scrutiny.WorkspaceResponse;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.CaseListResponse;
import org.candour.api.cases.CasePartsResponse;
import org.candour.api.cases.CaseResponse;
import org.candour.api.cases.CaseSearchResponse;
import org.candour.api.cases.FactResponse;
import org.candour.api.cases.JournalResource;
import org.candour.api.cases.OfferResponse;
import org.candour.api.cases.PaperResponse;
import org.candour.api.cases.ProgressResponse;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.cases.ReferralFormsResponse;
import org.candour.api.cases.ReviewProgressResponse;
import org.candour.api.cases.ReviewResponse;
import org.candour.api.cases.StepResponse;
import org.candour.api.cases.access.AccessCommandParser;
import org.candour.api.cases.access.AccessLogResponse;
import org.candour.api.cases.access.AccessRequestsResource;
import org.candour.api.cases.access.CaseAccessResource;
import org.candour.api.cases.access.CaseAccessResponse;
import org.candour.api.cases.files.AttachmentListResponse;
import org.candour.api.cases.files.AttachmentResponse;
import org.candour.api.cases.notes.PrivateNotesResponse;
import org.candour.api.cases.notes.PrivateTasksResponse;
import org.candour.api.cases.notes.SharedNotesResponse;
import org.candour.api.cases.returns.AgencyMailsResponse;
import org.candour.api.cases.returns.ReturnCommandParser;
import org.candour.api.cases.returns.ReturnResponse;
import org.candour.api.common.imports.ImportResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.api.common.view.DeadlineCalculationResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.api.common.view.FindingResponse;
import org.candour.api.common.view.HashChainCheckResponse;
import org.candour.api.common.view.JournalEntryResponse;
import org.candour.api.common.view.MeetingRowResponse;
import org.candour.api.meetings.AgendaItemResponse;
import org.candour.api.meetings.AttendeeResponse;
import org.candour.api.meetings.BodyResponse;
import org.candour.api.meetings.DutiesResource;
import org.candour.api.meetings.MeetingResponse;
import org.candour.api.meetings.MeetingsResource;
import org.candour.api.meetings.QuorumResponse;
import org.candour.api.meetings.RecurringObligationResponse;
import org.candour.api.meetings.StandingDutyResponse;
import org.candour.api.meetings.business.BusinessCommandParser;
import org.candour.api.meetings.business.BusinessResponse;
import org.candour.api.meetings.business.UpcomingBusinessResource;
import org.candour.api.meetings.minutes.MinutesCommandParser;
import org.candour.api.meetings.minutes.MinutesResponse;
import org.candour.api.meetings.packs.PackResponse;
import org.candour.api.meetings.packs.PacksResponse;
import org.candour.api.messaging.mail.MailResponse;
import org.candour.api.messaging.webhooks.WebhooksResponse;
import org.candour.api.people.CallerResource;
import org.candour.api.people.JoinResource;
import org.candour.api.people.PartnershipsResource;
import org.candour.api.people.PeopleCommandParser;
import org.candour.api.people.PeopleResource;
import org.candour.api.people.PeopleResponse;
import org.candour.api.policy.DraftResponse;
import org.candour.api.policy.DraftReviewResponse;
import org.candour.api.policy.DraftsResource;
import org.candour.api.policy.FrameworkCheckResource;
import org.candour.api.policy.FrameworksResource;
import org.candour.api.policy.PolicyResponse;
import org.candour.api.policy.PolicyUpdateResource;
import org.candour.api.policy.PolicyVersionResponse;
import org.candour.api.policy.TemplatesResource;
import org.candour.api.policy.VersionsResource;
import org.candour.api.policy.calendar.ClosureImpactResponse;
import org.candour.api.policy.calendar.ClosuresResponse;
import org.candour.api.records.audittrail.SigningKeysResource;
import org.candour.api.records.audittrail.TreeHeadsResource;
import org.candour.api.records.erasure.StoredDataResponse;
import org.candour.api.records.retention.RetentionResponse;
import org.candour.api.records.subjectaccess.PersonSearchResponse;
import org.candour.api.records.subjectaccess.SubjectAccessResource;
import org.candour.api.reporting.board.BoardOverviewResponse;
import org.candour.api.reporting.board.ReviewLogResponse;
import org.candour.api.reporting.comparison.OutcomesResponse;
import org.candour.api.reporting.comparison.PartnershipComparisonResponse;
import org.candour.api.reporting.comparison.ReviewStatisticsResponse;
import org.candour.api.reporting.history.PastReviewResponse;
import org.candour.api.reporting.periodreports.PeriodReportResponse;
import org.candour.api.reporting.periodreports.PeriodReportsResponse;
import org.candour.api.reviews.actions.ActionResponse;
import org.candour.api.reviews.actions.ActionsResponse;
import org.candour.api.reviews.documents.CommentTasksResponse;
import org.candour.api.reviews.documents.DocumentTemplatesResponse;
import org.candour.api.reviews.documents.ReviewDocumentsResponse;
import org.candour.api.reviews.publication.MeetingSearchResource;
import org.candour.api.reviews.publication.PublicPageResponse;
import org.candour.api.reviews.publication.PublicReleaseResponse;
import org.candour.api.reviews.publication.PublicationCommandParser;
import org.candour.api.reviews.publication.PublicationResponse;
import org.candour.api.reviews.reports.LetterheadResponse;
import org.candour.api.reviews.reports.ReportCommandParser;
import org.candour.api.reviews.reports.ReportResponse;
import org.candour.api.reviews.reports.ReportTasksResponse;
import org.candour.api.work.worklist.HomeResponse;
import org.candour.api.work.worklist.OpenTaskResponse;
import org.candour.api.work.worklist.WorkListResponse;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.assurance.scrutiny.Section;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.SealedTypes;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.request.PolicyTextService;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.meetings.MemberAttendanceRow;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.work.home.BusinessUnitContact;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.search.SearchResults;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.DraftQuestion;
import org.candour.document.inspect.TextLocation;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.criteria.Answer;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.ChangeKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.MovedDate;
import org.candour.engine.documents.CommentTask;
import org.candour.engine.learning.Course;
import org.candour.engine.people.Vacancy;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReportTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The OpenAPI schemas match the responses")
class SchemaTest {
  private static final JsonNode SCHEMAS = OpenApiSpecFixture.read().at("/components/schemas");

  private static final Map<String, Class<? extends Record>> ANSWERS =
      Map.<String, Class<? extends Record>>ofEntries(
          Map.entry("Partnerships", PartnershipsResource.Partnerships.class),
          Map.entry("Partnership", PartnershipsResource.Partnership.class),
          Map.entry("Desk", CallerResource.CallerResponse.class),
          Map.entry("FrameworkVersions", FrameworksResource.Versions.class),
          Map.entry("FrameworkVersion", FrameworksResource.Version.class),
          Map.entry("Framework", FrameworksResource.Published.class),
          Map.entry("Trial", FrameworkCheckResource.Trial.class),
          Map.entry("Defect", FrameworkCheckResource.DefectResponse.class),
          Map.entry("ExampleResult", FrameworkCheckResource.ExampleResponse.class),
          Map.entry("Policy", PolicyResponse.class),
          Map.entry("PolicyGlossary", PolicyResponse.GlossaryResponse.class),
          Map.entry("PolicyTerm", PolicyResponse.TermResponse.class),
          Map.entry("PolicyChapter", PolicyResponse.ChapterResponse.class),
          Map.entry("PolicyClause", PolicyResponse.ClauseResponse.class),
          Map.entry("PolicyStatement", PolicyResponse.StatementResponse.class),
          Map.entry("Saying", PolicyResponse.SayingResponse.class),
          Map.entry("Drafts", DraftsResource.DraftList.class),
          Map.entry("DraftLine", DraftResponse.DraftLine.class),
          Map.entry("Draft", DraftResponse.class),
          Map.entry("DraftSave", DraftResponse.SaveResponse.class),
          Map.entry("DraftReview", DraftReviewResponse.class),
          Map.entry("PolicyChangeLine", ChangeLine.class),
          Map.entry("NationalRuleDeparture", DraftReviewResponse.DepartureResponse.class),
          Map.entry("WordingMismatch", DraftReviewResponse.MismatchResponse.class),
          Map.entry("DraftQuestion", DraftReviewResponse.QuestionResponse.class),
          Map.entry("DraftQuestionChoice", DraftQuestion.Choice.class),
          Map.entry("ChangedSentence", ChangedSentence.class),
          Map.entry("DraftClash", PolicyTextService.MergeConflict.class),
          Map.entry("PolicyVersion", PolicyVersionResponse.class),
          Map.entry("UndoneBy", PolicyVersionResponse.Undone.class),
          Map.entry("KeptChanges", PolicyVersionResponse.KeptChanges.class),
          Map.entry("VersionsCompared", VersionsResource.Compared.class),
          Map.entry("PolicyUpdate", PolicyUpdateResource.UpdateResponse.class),
          Map.entry("PolicyUpdateOffer", PolicyUpdateResource.OfferResponse.class),
          Map.entry("PolicyUpdateConflict", PolicyUpdateResource.ConflictResponse.class),
          Map.entry("PolicyTemplates", TemplatesResource.Templates.class),
          Map.entry("PolicyTemplate", TemplatesResource.Template.class),
          Map.entry("TemplateCompared", TemplatesResource.TemplateCompared.class),
          Map.entry("ShownNumber", PartnershipComparisonResponse.Shown.class),
          Map.entry("ScrutinyFigures", PartnershipComparisonResponse.class),
          Map.entry("ScrutinyRow", PartnershipComparisonResponse.Row.class),
          Map.entry("ScrutinyDays", PartnershipComparisonResponse.Days.class),
          Map.entry("ScrutinyReviews", ReviewStatisticsResponse.class),
          Map.entry("ScrutinyReview", ReviewStatisticsResponse.Review.class),
          Map.entry("ScrutinyWorkspaces", WorkspaceResponse.All.class),
          Map.entry("ScrutinyWorkspace", WorkspaceResponse.class),
          Map.entry("ScrutinyTask", ScrutinyWorkspace.Task.class),
          Map.entry("ScrutinyDiaryEntry", ScrutinyWorkspace.DiaryEntry.class),
          Map.entry("ScrutinyMeeting", ScrutinyWorkspace.Meeting.class),
          Map.entry("ScrutinyAudit", ScrutinyAuditResponse.class),
          Map.entry("ScrutinyWork", ScrutinyAuditResponse.Work.class),
          Map.entry("ScrutinyCase", ScrutinyAuditView.Case.class),
          Map.entry("ScrutinyRecommendation", ScrutinyAuditView.Recommendation.class),
          Map.entry("ScrutinyWorksheet", WorksheetResponse.class),
          Map.entry("ScrutinyOption", Option.class),
          Map.entry("ScrutinyFile", WorksheetResponse.File.class),
          Map.entry("ScrutinySection", Section.class),
          Map.entry("ScrutinyLine", Section.Line.class),
          Map.entry("ScrutinyReport", ScrutinyAuditResponse.Report.class),
          Map.entry("ScrutinyOutcomes", OutcomesResponse.class),
          Map.entry("ScrutinyOutcomeFigures", OutcomesResponse.Figures.class),
          Map.entry("ScrutinyShare", OutcomesResponse.Share.class),
          Map.entry("ScrutinyTimeliness", OutcomesResponse.Timeliness.class),
          Map.entry("ScrutinyLimit", PartnershipFigures.Limit.class),
          Map.entry("ScrutinyElapsed", OutcomesResponse.Elapsed.class),
          Map.entry("ScrutinyCountedReview", OutcomesResponse.Review.class),
          Map.entry("Samples", SampleResponse.All.class),
          Map.entry("SampleRow", SampleResponse.Row.class),
          Map.entry("Sample", SampleResponse.class),
          Map.entry("SampleCase", SampleResponse.Case.class),
          Map.entry("SampleAgain", SampleResponse.Again.class),
          Map.entry("Audit", AuditResponse.class),
          Map.entry("AuditQuestion", AuditResponse.Asked.class),
          Map.entry(
              "AuditGradeCount",
              org.candour.application.assurance.audit.AuditView.GradeCount.class),
          Map.entry("AuditSubject", AuditResponse.Subject.class),
          Map.entry("AuditAgency", AuditResponse.Party.class),
          Map.entry("AuditConcern", AuditResponse.Concern.class),
          Map.entry("AuditForm", AuditFormResponse.class),
          Map.entry("AuditAnswer", AuditFormResponse.Line.class),
          Map.entry("Colleague", ReturnResponse.ColleagueResponse.class),
          Map.entry("ManagersWord", ReturnResponse.ApprovalRequestResponse.class),
          Map.entry("Work", WorkListResponse.class),
          Map.entry("Home", HomeResponse.class),
          Map.entry("PartnershipOverview", BoardOverviewResponse.class),
          Map.entry("OverviewItem", BoardOverviewResponse.ItemResponse.class),
          Map.entry("OverviewChart", BoardOverviewResponse.ChartResponse.class),
          Map.entry("ReviewLog", ReviewLogResponse.class),
          Map.entry("ReviewLogEntry", ReviewLogResponse.EntryResponse.class),
          Map.entry("PeriodReports", PeriodReportsResponse.class),
          Map.entry("PeriodReportSummary", PeriodReportsResponse.SummaryResponse.class),
          Map.entry("PeriodReport", PeriodReportResponse.class),
          Map.entry("PeriodReportSection", PeriodReportResponse.SectionResponse.class),
          Map.entry("PeriodReportTable", PeriodReportResponse.TableResponse.class),
          Map.entry("PeriodReportLine", PeriodReportResponse.LineResponse.class),
          Map.entry("PeriodReportSource", PeriodReportResponse.SourceResponse.class),
          Map.entry("HomeReview", HomeResponse.Review.class),
          Map.entry("HomeClock", HomeResponse.Clock.class),
          Map.entry("HomeTimeLimit", HomeResponse.TimeLimit.class),
          Map.entry("HomeAgencyCount", HomeView.AgencyCount.class),
          Map.entry("HomeTimeliness", HomeView.Timeliness.class),
          Map.entry("HomeContact", BusinessUnitContact.class),
          Map.entry("ReviewSummary", ReviewProgressResponse.class),
          Map.entry("OpenTask", OpenTaskResponse.class),
          Map.entry("WorkCounts", WorkListResponse.Counts.class),
          Map.entry("WorkRow", WorkListResponse.Row.class),
          Map.entry("MeetingRow", MeetingRowResponse.class),
          Map.entry("Cases", CaseListResponse.class),
          Map.entry("CaseRow", CaseListResponse.Row.class),
          Map.entry("FoundCases", CaseSearchResponse.class),
          Map.entry("FoundCase", CaseSearchResponse.Row.class),
          Map.entry("FoundMeeting", SearchResults.MeetingMatch.class),
          Map.entry("SearchPaging", CaseSearchResponse.Paging.class),
          Map.entry("PersonSearchResults", PersonSearchResponse.class),
          Map.entry("PersonSearchResult", PersonSearchResponse.Result.class),
          Map.entry("SearchExcerpt", SubjectAccessResults.Excerpt.class),
          Map.entry("BundlePreview", SubjectAccessResource.PreviewResponse.class),
          Map.entry("BundleFile", BundlePreview.FileLine.class),
          Map.entry("CaseFile", CaseResponse.class),
          Map.entry("CaseParts", CasePartsResponse.class),
          Map.entry("ReviewParts", CasePartsResponse.OfReview.class),
          Map.entry("CaseItselfParts", CasePartsResponse.OfItself.class),
          Map.entry("Fact", FactResponse.class),
          Map.entry("Review", ReviewResponse.class),
          Map.entry("ReviewType", ReviewResponse.TypeResponse.class),
          Map.entry("Test", ReviewResponse.TestResponse.class),
          Map.entry("Finding", FindingResponse.class),
          Map.entry("Progress", ProgressResponse.class),
          Map.entry("ProgressStage", ProgressResponse.StageResponse.class),
          Map.entry("ProgressOutcome", ProgressResponse.DecisionResponse.class),
          Map.entry("ProgressClock", ProgressResponse.ClockResponse.class),
          Map.entry("ProgressMilestone", ProgressResponse.MilestoneResponse.class),
          Map.entry("ProgressTask", ProgressResponse.NextTaskResponse.class),
          Map.entry("Step", StepResponse.class),
          Map.entry("StepOutcome", StepResponse.OutcomeResponse.class),
          Map.entry("Owes", DueResponse.Owes.class),
          Map.entry("Due", DueResponse.class),
          Map.entry("Reckoning", DeadlineCalculationResponse.class),
          Map.entry("SkippedDay", DeadlineCalculationResponse.Skipped.class),
          Map.entry("CalendarVersion", DeadlineCalculationResponse.Calendar.class),
          Map.entry("Offer", OfferResponse.class),
          Map.entry("OfferChoice", OfferResponse.ChoiceResponse.class),
          Map.entry("Ask", QuestionResponse.class),
          Map.entry("AskPart", QuestionResponse.PartResponse.class),
          Map.entry("CasePaper", CaseResponse.CasePaper.class),
          Map.entry("Paper", PaperResponse.class),
          Map.entry("PaperAnswers", PaperResponse.Answers.class),
          Map.entry("PaperAnswer", PaperResponse.Answer.class),
          Map.entry("PaperEntry", PaperResponse.EntryOf.class),
          Map.entry("CaseDeclaration", CaseResponse.DeclarationResponse.class),
          Map.entry("WaitingRequest", WorkListResponse.Request.class),
          Map.entry("AccessAsked", AccessRequestsResource.Asked.class),
          Map.entry("AccessSaid", CaseAccessResource.AccessRecorded.class),
          Map.entry("Access", CaseAccessResponse.class),
          Map.entry("AccessReader", CaseAccessResponse.Reader.class),
          Map.entry("AccessWaiting", CaseAccessResponse.Request.class),
          Map.entry("AccessExcluded", CaseAccessResponse.Excluded.class),
          Map.entry("FindingToSee", CaseResponse.FindingToSee.class),
          Map.entry("MeetingLink", CaseResponse.MeetingLink.class),
          Map.entry("Journal", JournalResource.Journal.class),
          Map.entry("Actions", ActionsResponse.class),
          Map.entry("Action", ActionResponse.class),
          Map.entry("ActionSaid", ActionResponse.ActionUpdateResponse.class),
          Map.entry("OwnNotes", PrivateNotesResponse.class),
          Map.entry("OwnNote", PrivateNotesResponse.NoteResponse.class),
          Map.entry("OwnTasks", PrivateTasksResponse.class),
          Map.entry("OwnTask", PrivateTasksResponse.TaskResponse.class),
          Map.entry("AgencyReturn", ReturnResponse.class),
          Map.entry("SavedAnswer", ReturnResponse.SavedResponse.class),
          Map.entry("SentReturn", ReturnResponse.SentResponse.class),
          Map.entry("Files", AttachmentListResponse.class),
          Map.entry("AttachedFile", AttachmentResponse.class),
          Map.entry("AgencyMails", AgencyMailsResponse.class),
          Map.entry("AgencyMail", AgencyMailsResponse.LastMail.class),
          Map.entry("Packs", PacksResponse.class),
          Map.entry("PackLine", PacksResponse.PackLineResponse.class),
          Map.entry("Pack", PackResponse.class),
          Map.entry("PackFile", PackResponse.PackFileResponse.class),
          Map.entry("PackPart", PackResponse.PackPartResponse.class),
          Map.entry("Passage", PackResponse.PassageResponse.class),
          Map.entry("Readings", AccessLogResponse.class),
          Map.entry("ReadingRow", AccessLogResponse.Row.class),
          Map.entry("ChainCheck", HashChainCheckResponse.class),
          Map.entry("SignedHeads", TreeHeadsResource.Heads.class),
          Map.entry("SignedHead", TreeHeadsResource.Head.class),
          Map.entry("SigningKeys", SigningKeysResource.Keys.class),
          Map.entry("SigningKey", SigningKeysResource.Key.class),
          Map.entry("Entry", JournalEntryResponse.class),
          Map.entry("EntryBy", JournalEntryResponse.By.class),
          Map.entry("Mark", JournalEntryResponse.MarkResponse.class),
          Map.entry("CaseItself", CaseResponse.ItselfResponse.class),
          Map.entry("Bodies", MeetingsResource.Bodies.class),
          Map.entry("BodyRow", MeetingsResource.BodyRow.class),
          Map.entry("Body", BodyResponse.class),
          Map.entry("Recurring", RecurringObligationResponse.class),
          Map.entry("Duties", DutiesResource.Duties.class),
          Map.entry("StandingDuty", StandingDutyResponse.class),
          Map.entry("DutyDone", StandingDutyResponse.DoneResponse.class),
          Map.entry("AgendaItem", AgendaItemResponse.class),
          Map.entry("Meetings", MeetingsResource.Meetings.class),
          Map.entry("Meeting", MeetingResponse.class),
          Map.entry("UpcomingBusiness", UpcomingBusinessResource.UpcomingResponse.class),
          Map.entry("UpcomingItem", UpcomingBusinessResource.LineResponse.class),
          Map.entry("MeetingBusiness", BusinessResponse.class),
          Map.entry("BusinessItem", BusinessResponse.ItemResponse.class),
          Map.entry("MotionVoter", BusinessResponse.VoterResponse.class),
          Map.entry("Motion", BusinessResponse.MotionResponse.class),
          Map.entry("BusinessOutcome", BusinessResponse.OutcomeResponse.class),
          Map.entry("BusinessAction", BusinessResponse.ActionResponse.class),
          Map.entry("PublicQuestion", BusinessResponse.QuestionResponse.class),
          Map.entry("Attendance", MeetingsResource.Attendance.class),
          Map.entry("AttendedRow", MemberAttendanceRow.class),
          Map.entry("Expected", MeetingResponse.ExpectedResponse.class),
          Map.entry("ReviewReport", ReportResponse.class),
          Map.entry("ReviewReportSection", ReportResponse.SectionResponse.class),
          Map.entry("ReviewReportTable", ReportResponse.TableResponse.class),
          Map.entry("ReviewReportAct", ReportResponse.ActResponse.class),
          Map.entry("ReviewReportSigner", ReportResponse.SignerResponse.class),
          Map.entry("ReviewDocuments", ReviewDocumentsResponse.class),
          Map.entry("ReviewDocument", ReviewDocumentsResponse.DocumentResponse.class),
          Map.entry("DocumentVersion", ReviewDocumentsResponse.VersionResponse.class),
          Map.entry("DraftCirculation", ReviewDocumentsResponse.CirculationResponse.class),
          Map.entry("DraftComment", ReviewDocumentsResponse.CommentResponse.class),
          Map.entry("CommentTasks", CommentTasksResponse.class),
          Map.entry("CommentTask", CommentTasksResponse.TaskResponse.class),
          Map.entry("DocumentTemplates", DocumentTemplatesResponse.class),
          Map.entry("DocumentTemplate", DocumentTemplatesResponse.TemplateResponse.class),
          Map.entry("Publication", PublicationResponse.class),
          Map.entry("FamilyDateToAvoid", PublicationResponse.FamilyDateResponse.class),
          Map.entry("Release", PublicationResponse.ReleaseResponse.class),
          Map.entry("ReleaseRequirement", PublicationResponse.ChecklistResponse.class),
          Map.entry("ReleasableFile", PublicationResponse.FileResponse.class),
          Map.entry("ReleaseContent", PublicationResponse.ContentResponse.class),
          Map.entry("MeetingSearch", MeetingSearchResource.MeetingSearchResponse.class),
          Map.entry("ReleaseSearchPart", PublicationResponse.SearchResponse.class),
          Map.entry("SearchedDetails", PublicationResponse.SoughtResponse.class),
          Map.entry("ReleaseMatch", PublicationResponse.MatchResponse.class),
          Map.entry("ReleaseChecker", PublicationResponse.CheckerResponse.class),
          Map.entry("PublicRelease", PublicReleaseResponse.class),
          Map.entry("Learning", LearningResponse.class),
          Map.entry("Theme", LearningResponse.ThemeResponse.class),
          Map.entry("LearningItem", LearningItemResponse.class),
          Map.entry("LearningAction", LearningItemResponse.ActionTaken.class),
          Map.entry("CaseLearning", CaseLearningResponse.class),
          Map.entry("ReviewLearning", CaseLearningResponse.ReviewLearning.class),
          Map.entry("LearningWithEarlier", CaseLearningResponse.EntryResponse.class),
          Map.entry("Course", CaseLearningResponse.CourseResponse.class),
          Map.entry("CourseParticipant", Course.Participant.class),
          Map.entry("CourseSurvey", CaseLearningResponse.SurveyResponse.class),
          Map.entry("SurveyQuestion", SurveyQuestionResponse.class),
          Map.entry("SurveyOption", SurveyQuestionResponse.OptionResponse.class),
          Map.entry("SurveyComment", SurveyQuestionResponse.CommentResponse.class),
          Map.entry("SurveyLink", CaseLearningResponse.SurveyLinkResponse.class),
          Map.entry("SurveyForm", SurveyLinkResource.SurveyFormResponse.class),
          Map.entry("SharedLearningList", SharedLearningResponse.All.class),
          Map.entry("SharedLearning", SharedLearningResponse.class),
          Map.entry("Bulletin", SharedLearningResponse.BulletinResponse.class),
          Map.entry("LearningEventDetails", SharedLearningResponse.EventResponse.class),
          Map.entry("AgencySharing", SharedLearningResponse.AgencyResponse.class),
          Map.entry("PublicPage", PublicPageResponse.class),
          Map.entry("ReportTasks", ReportTasksResponse.class),
          Map.entry("ReportTask", ReportTasksResponse.TaskResponse.class),
          Map.entry("HistoryImport", ImportResponse.class),
          Map.entry("PastReviews", PastReviewResponse.ListResponse.class),
          Map.entry("PastReview", PastReviewResponse.class),
          Map.entry("PastItem", PastReviewResponse.ItemResponse.class),
          Map.entry("HistoryRemoval", PastReviewResponse.RemovalResponse.class),
          Map.entry("ImportedRow", ImportResponse.TakenRow.class),
          Map.entry("ImportRowMessage", ImportResponse.RowMessage.class),
          Map.entry("ImportSheet", ImportResponse.SheetResponse.class),
          Map.entry("ImportColumn", ImportResponse.ColumnResponse.class),
          Map.entry("ImportValue", ImportResponse.ValueResponse.class),
          Map.entry("ImportTarget", ImportResponse.TargetResponse.class),
          Map.entry("ImportOption", ImportResponse.OptionResponse.class),
          Map.entry("Letterhead", LetterheadResponse.class),
          Map.entry("SharedNotes", SharedNotesResponse.class),
          Map.entry("SharedNote", SharedNotesResponse.NoteResponse.class),
          Map.entry("Minutes", MinutesResponse.class),
          Map.entry("MinutesSending", MinutesResponse.SendingResponse.class),
          Map.entry("MinutesConfirmer", MinutesResponse.ConfirmerResponse.class),
          Map.entry("MinutesPart", MinutesResponse.MinutesPartResponse.class),
          Map.entry("WaitingMinutes", MinutesResponse.WaitingMinutes.class),
          Map.entry("WaitingMinutesRow", MinutesResponse.WaitingRow.class),
          Map.entry("Attendee", AttendeeResponse.class),
          Map.entry("MeetingItem", MeetingResponse.ItemResponse.class),
          Map.entry("Quorum", QuorumResponse.class),
          Map.entry("QuorumNeed", QuorumResponse.NeedResponse.class),
          Map.entry("NotCounted", QuorumResponse.NotCountedResponse.class),
          Map.entry("Seat", MeetingResponse.SeatResponse.class),
          Map.entry("Candidate", MeetingResponse.CandidateResponse.class),
          Map.entry("People", PeopleResponse.class),
          Map.entry("Person", PeopleResponse.PersonResponse.class),
          Map.entry("HandedLink", PeopleResponse.InvitationLinkResponse.class),
          Map.entry("JoinedPartnership", JoinResource.Joined.class),
          Map.entry("PersonCover", PeopleResponse.Cover.class),
          Map.entry("PersonInvitation", PeopleResponse.Invitation.class),
          Map.entry("AccessNamed", CaseAccessResponse.Named.class),
          Map.entry("Appointment", PeopleResponse.AppointmentResponse.class),
          Map.entry("Vacancy", PeopleResponse.VacancyResponse.class),
          Map.entry("UnheldPost", PeopleResponse.UnheldResponse.class),
          Map.entry("Retention", RetentionResponse.class),
          Map.entry("StoredData", StoredDataResponse.class),
          Map.entry("StoredItem", StoredDataResponse.ItemResponse.class),
          Map.entry("ErasureImpact", StoredDataResponse.ImpactResponse.class),
          Map.entry("ErasedCopy", StoredDataResponse.CopyResponse.class),
          Map.entry("DraftCounts", StoredDataResponse.DraftCounts.class),
          Map.entry("RetentionList", RetentionResponse.ListResponse.class),
          Map.entry("KeptRecord", RetentionResponse.RetainedRecordResponse.class),
          Map.entry("Callbacks", WebhooksResponse.class),
          Map.entry("Callback", WebhooksResponse.WebhookResponse.class),
          Map.entry("NotTold", WebhooksResponse.FailedDeliveryResponse.class),
          Map.entry("CallbackSecret", WebhooksResponse.NewSecretResponse.class),
          Map.entry("ReferralForms", ReferralFormsResponse.class),
          Map.entry("ReferralForm", ReferralFormsResponse.FormResponse.class),
          Map.entry("ReferralAsk", ReferralFormsResponse.AskedResponse.class),
          Map.entry("TurnsOn", ReferralFormsResponse.ConditionResponse.class),
          Map.entry("Mail", MailResponse.class),
          Map.entry("MailNotSent", MailResponse.NotSent.class),
          Map.entry("Unreached", MailResponse.Unreached.class),
          Map.entry("ClosureDays", ClosuresResponse.class),
          Map.entry("Closure", ClosuresResponse.ClosureResponse.class),
          Map.entry("BankHoliday", ClosuresResponse.Holiday.class),
          Map.entry("ForetoldDates", ClosureImpactResponse.class),
          Map.entry("MovedDate", ClosureImpactResponse.Moved.class),
          Map.entry("OutOfOrder", ClosureImpactResponse.OutOfOrderResponse.class),
          Map.entry("PeopleJournal", PeopleResource.Journal.class),
          Map.entry("Reason", ReasonResponse.class),
          Map.entry("Rule", RuleResponse.class),
          Map.entry("Citation", RuleResponse.Cites.class));

  static Stream<String> answers() {
    return ANSWERS.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("answers")
  void has_the_same_properties_and_the_same_optional_ones(String schema) {
    RecordComponent[] parts =
        java.util.Objects.requireNonNull(ANSWERS.get(schema)).getRecordComponents();
    assertEquals(names(parts, true), properties(schema));
    assertEquals(names(parts, false), required(schema));
  }

  @Test
  void a_problem_has_its_own_parts_and_the_state_where_it_changed() {
    Set<String> parts = properties("Problem");
    parts.add("current");
    assertEquals(names(Problem.class.getRecordComponents(), true), parts);
    assertEquals(names(Problem.class.getRecordComponents(), false), required("Problem"));
  }

  @Test
  void lists_every_code_that_is_returned_or_accepted() {
    assertCodes("/Entry/properties/kind", events());
    assertCodes("/Entry/properties/basis", codes(EntryBasis.class));
    assertCodes("/Basis", codes(EntryBasis.class));
    assertCodes("/Mode", codes(MeetingMode.class));
    assertCodes("/ItemOutcome", codes(ItemOutcome.class));
    assertCodes("/AttendanceClass", codes(AttendanceClass.class));
    assertCodes("/Vote/properties/ballot", codes(Ballot.class));
    assertCodes("/Mark/properties/kind", codes(EntryFlag.Kind.class));
    assertCodes("/Due/properties/state", codes(StepDeadline.State.class));
    assertCodes("/Recurring/properties/state", codes(ExpectedOccurrence.State.class));
    assertCodes("/AgendaItem/properties/publicity", codes(AgendaItem.Publicity.class));
    assertCodes("/Step/properties/state", codes(StepStatus.State.class));
    assertCodes("/Offer/properties/act", codes(Offer.Act.class));
    assertCodes("/Ask/properties/kind", codes(FieldKind.class));
    assertCodes("/AskPart/properties/kind", codes(FieldKind.class));
    assertCodes("/Test/properties/strength", codes(WeightedCriterion.Strength.class));
    assertCodes("/Finding/properties/answer", codes(Answer.class));
    assertCodes("/HoldingKind", codes(PeopleResponse.Kind.class));
    assertCodes("/EndedBecause", codes(AppointmentEnded.Because.class));
    assertCodes("/Appointment/properties/state", codes(PeopleResponse.State.class));
    assertCodes("/Vacancy/properties/kind", codes(Vacancy.Kind.class));
    assertCodes("/Quorum/properties/state", codes(QuorumVerdict.State.class));
    assertCodes("/Reason/properties/kind", codes(Reason.Kind.class));
    assertCodes("/ReadingRow/properties/what", codes(ReadKind.class));
    assertCodes("/Minutes/properties/state", codes(MinutesView.State.class));
    assertCodes("/ReviewReport/properties/state", codes(ReportStatus.State.class));
    assertCodes("/CommentTask/properties/kind", codes(CommentTask.Kind.class));
    assertCodes("/DocumentVersion/properties/status", codes(DocumentView.Status.class));
    assertCodes("/Release/properties/stage", codes(ReleaseStatus.Stage.class));
    assertCodes("/ReleaseRequirement/properties/state", codes(PublicationChecklist.State.class));
    assertCodes("/ReleaseMatch/properties/kind", codes(IdentifierKind.class));
    assertCodes("/ReleaseMatch/properties/location", codes(TextLocation.class));
    assertCodes("/PublicRelease/properties/kind", codes(ReleaseKind.class));
    assertCodes("/ReportTask/properties/kind", codes(ReportTask.Kind.class));
    assertCodes("/AttachedFile/properties/state", codes(FileView.State.class));
    assertCodes("/Closure/properties/state", codes(Closure.State.class));
    assertCodes("/MovedDate/properties/change", codes(MovedDate.Change.class));
    assertCodes("/Rule/properties/level", codes(Enforcement.class));
    assertCodes("/CasePart", codes(CasePartsResponse.Part.class));
    assertCodes("/ScrutinyTask/properties/kind", codes(ScrutinyWorkspace.TaskKind.class));
    assertCodes("/ScrutinyCase/properties/state", codes(ScrutinyAuditView.CaseState.class));
    assertCodes(
        "/ScrutinyDiaryEntry/properties/activity", codes(ScrutinyAuditEvent.DiaryKind.class));
    assertCodes("/ChangeKind", codes(ChangeKind.class));
  }

  @Test
  void describes_every_entry_of_ordinary_business_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS
        .at("/BusinessEntry/discriminator/mapping")
        .fieldNames()
        .forEachRemaining(described::add);
    assertEquals(BusinessCommandParser.names(), described);
  }

  @Test
  void describes_every_entry_that_a_case_takes_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/CaseEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(CaseCommandParser.names(), described);
  }

  @Test
  void describes_every_entry_about_people_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/PeopleEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(PeopleCommandParser.names(), described);
  }

  @Test
  void describes_every_case_access_command_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/AccessEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(AccessCommandParser.names(), described);
  }

  @Test
  void describes_all_that_an_agency_does_with_its_return_and_no_more() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/ReturnEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(ReturnCommandParser.names(), described);
  }

  @Test
  void describes_all_that_is_done_with_minutes_and_no_more() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/MinutesEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(MinutesCommandParser.names(), described);
  }

  @Test
  void describes_every_learning_command_and_no_other() {
    assertEquals(LearningCommandParser.names(), commands("LearningEntry"));
    assertEquals(SharingCommandParser.names(), commands("SharingEntry"));
  }

  private static Set<String> commands(String schema) {
    Set<String> described = new TreeSet<>();
    SCHEMAS.path(schema).at("/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    return described;
  }

  @Test
  void describes_every_publication_command_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS
        .at("/PublicationEntry/discriminator/mapping")
        .fieldNames()
        .forEachRemaining(described::add);
    assertEquals(PublicationCommandParser.names(), described);
  }

  @Test
  void describes_every_report_command_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS
        .at("/ReviewReportEntry/discriminator/mapping")
        .fieldNames()
        .forEachRemaining(described::add);
    assertEquals(ReportCommandParser.names(), described);
  }

  @Test
  void describes_every_command_on_a_scrutiny_audit_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS
        .at("/ScrutinyAuditEntry/discriminator/mapping")
        .fieldNames()
        .forEachRemaining(described::add);
    assertEquals(ScrutinyAuditCommandParser.names(), described);
  }

  private static void assertCodes(String at, Set<String> codes) {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at(at + "/enum").forEach(code -> described.add(code.asText()));
    assertEquals(codes, described, at);
  }

  private static <E extends Enum<E>> Set<String> codes(Class<E> type) {
    return new TreeSet<>(WireCodes.all(type).keySet());
  }

  private static Set<String> events() {
    return SealedTypes.leaves(JournalEvent.class)
        .map(WireCodes::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> names(RecordComponent[] parts, boolean absentToo) {
    return Arrays.stream(parts)
        .filter(component -> absentToo || component.getType() != Optional.class)
        .map(RecordComponent::getName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> properties(String schema) {
    Set<String> names = new TreeSet<>();
    SCHEMAS.path(schema).path("properties").fieldNames().forEachRemaining(names::add);
    return names;
  }

  private static Set<String> required(String schema) {
    Set<String> names = new TreeSet<>();
    SCHEMAS.path(schema).path("required").forEach(n -> names.add(n.asText()));
    return names;
  }
}
