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
import org.candour.api.actions.ActionBody;
import org.candour.api.actions.ActionsBody;
import org.candour.api.calendar.ClosuresBody;
import org.candour.api.calendar.ForetoldBody;
import org.candour.api.callbacks.CallbacksBody;
import org.candour.api.cases.AccessBody;
import org.candour.api.cases.AccessForms;
import org.candour.api.cases.AccessRequestsResource;
import org.candour.api.cases.AccessResource;
import org.candour.api.cases.AskBody;
import org.candour.api.cases.CaseBody;
import org.candour.api.cases.CaseForms;
import org.candour.api.cases.CaseParts;
import org.candour.api.cases.CaseRows;
import org.candour.api.cases.FactBody;
import org.candour.api.cases.FoundCases;
import org.candour.api.cases.JournalResource;
import org.candour.api.cases.OfferBody;
import org.candour.api.cases.PaperBody;
import org.candour.api.cases.ReadingsBody;
import org.candour.api.cases.ReferralFormsBody;
import org.candour.api.cases.ReviewBody;
import org.candour.api.cases.StepBody;
import org.candour.api.cases.WorkBody;
import org.candour.api.files.FileBody;
import org.candour.api.files.FilesBody;
import org.candour.api.frameworks.CallerResource;
import org.candour.api.frameworks.FrameworksResource;
import org.candour.api.frameworks.PartnershipsResource;
import org.candour.api.frameworks.PolicyBody;
import org.candour.api.frameworks.TrialResource;
import org.candour.api.json.Codes;
import org.candour.api.meetings.AgendaItemBody;
import org.candour.api.meetings.AttendeeBody;
import org.candour.api.meetings.BodyBody;
import org.candour.api.meetings.DutiesResource;
import org.candour.api.meetings.MeetingBody;
import org.candour.api.meetings.MeetingsResource;
import org.candour.api.meetings.QuorumBody;
import org.candour.api.meetings.RecurringBody;
import org.candour.api.meetings.StandingDutyBody;
import org.candour.api.minutes.MinutesBody;
import org.candour.api.minutes.MinutesForms;
import org.candour.api.notes.OwnNotesBody;
import org.candour.api.notes.OwnTasksBody;
import org.candour.api.packs.PackBody;
import org.candour.api.packs.PacksBody;
import org.candour.api.people.JoinResource;
import org.candour.api.people.MailBody;
import org.candour.api.people.PeopleBody;
import org.candour.api.people.PeopleForms;
import org.candour.api.people.PeopleResource;
import org.candour.api.policy.DraftBody;
import org.candour.api.policy.DraftsResource;
import org.candour.api.policy.PolicyUpdateResource;
import org.candour.api.policy.TemplatesResource;
import org.candour.api.policy.VersionBody;
import org.candour.api.policy.VersionsResource;
import org.candour.api.problem.Problem;
import org.candour.api.problem.ReasonBody;
import org.candour.api.problem.RuleBody;
import org.candour.api.record.HeadsResource;
import org.candour.api.record.KeysResource;
import org.candour.api.retention.RetentionBody;
import org.candour.api.retention.StoredDataResponse;
import org.candour.api.returns.AgencyMailsBody;
import org.candour.api.returns.ReturnBody;
import org.candour.api.returns.ReturnForms;
import org.candour.api.scrutiny.ReviewsBody;
import org.candour.api.scrutiny.SampleBody;
import org.candour.api.scrutiny.ScrutinyBody;
import org.candour.api.subjectaccess.PersonSearchResponse;
import org.candour.api.subjectaccess.SubjectAccessResource;
import org.candour.api.view.ChainCheck;
import org.candour.api.view.DueBody;
import org.candour.api.view.EntryBody;
import org.candour.api.view.FindingBody;
import org.candour.api.view.MeetingRowBody;
import org.candour.api.view.ReckoningBody;
import org.candour.body.AgendaItem;
import org.candour.body.AttendanceClass;
import org.candour.body.Mode;
import org.candour.body.frequency.Expected;
import org.candour.casework.files.FileView;
import org.candour.casework.meetings.AttendedRow;
import org.candour.casework.minutes.MinutesView;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.search.SearchResults;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.subjectaccess.BundlePreview;
import org.candour.casework.subjectaccess.SubjectAccessResults;
import org.candour.criteria.Answer;
import org.candour.engine.closure.Closure;
import org.candour.engine.closure.MovedDate;
import org.candour.engine.people.Vacancy;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.Offer;
import org.candour.engine.progress.StepStanding;
import org.candour.form.FieldKind;
import org.candour.journal.Basis;
import org.candour.journal.ChangeKind;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Mark;
import org.candour.pathway.CriteriaTest;
import org.candour.quorum.QuorumVerdict;
import org.candour.quorum.vote.Ballot;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The OpenAPI schemas match the responses")
class SchemaTest {
  private static final JsonNode SCHEMAS = Description.read().at("/components/schemas");

  private static final Map<String, Class<? extends Record>> ANSWERS =
      Map.ofEntries(
          Map.entry("Partnerships", PartnershipsResource.Partnerships.class),
          Map.entry("Partnership", PartnershipsResource.Partnership.class),
          Map.entry("Desk", CallerResource.CallerBody.class),
          Map.entry("FrameworkVersions", FrameworksResource.Versions.class),
          Map.entry("FrameworkVersion", FrameworksResource.Version.class),
          Map.entry("Framework", FrameworksResource.Published.class),
          Map.entry("Trial", TrialResource.Trial.class),
          Map.entry("Defect", TrialResource.DefectBody.class),
          Map.entry("ExampleResult", TrialResource.ExampleBody.class),
          Map.entry("Policy", PolicyBody.class),
          Map.entry("PolicyGlossary", PolicyBody.GlossaryBody.class),
          Map.entry("PolicyTerm", PolicyBody.TermBody.class),
          Map.entry("PolicyChapter", PolicyBody.ChapterBody.class),
          Map.entry("PolicyClause", PolicyBody.ClauseBody.class),
          Map.entry("PolicyStatement", PolicyBody.StatementBody.class),
          Map.entry("Saying", PolicyBody.SayingBody.class),
          Map.entry("Drafts", DraftsResource.DraftList.class),
          Map.entry("DraftLine", DraftBody.DraftLine.class),
          Map.entry("Draft", DraftBody.class),
          Map.entry("DraftSave", DraftBody.SaveBody.class),
          Map.entry("ChangedSentence", ChangedSentence.class),
          Map.entry("DraftClash", PolicyTexts.Clash.class),
          Map.entry("PolicyVersion", VersionBody.class),
          Map.entry("UndoneBy", VersionBody.Undone.class),
          Map.entry("KeptChanges", VersionBody.KeptChanges.class),
          Map.entry("VersionsCompared", VersionsResource.Compared.class),
          Map.entry("PolicyUpdate", PolicyUpdateResource.UpdateResponse.class),
          Map.entry("PolicyUpdateOffer", PolicyUpdateResource.OfferResponse.class),
          Map.entry("PolicyUpdateConflict", PolicyUpdateResource.ConflictResponse.class),
          Map.entry("PolicyTemplates", TemplatesResource.Templates.class),
          Map.entry("PolicyTemplate", TemplatesResource.Template.class),
          Map.entry("TemplateCompared", TemplatesResource.TemplateCompared.class),
          Map.entry("ShownNumber", ScrutinyBody.Shown.class),
          Map.entry("ScrutinyFigures", ScrutinyBody.class),
          Map.entry("ScrutinyRow", ScrutinyBody.Row.class),
          Map.entry("ScrutinyDays", ScrutinyBody.Days.class),
          Map.entry("ScrutinyReviews", ReviewsBody.class),
          Map.entry("ScrutinyReview", ReviewsBody.Review.class),
          Map.entry("Samples", SampleBody.All.class),
          Map.entry("SampleRow", SampleBody.Row.class),
          Map.entry("Sample", SampleBody.class),
          Map.entry("SampleCase", SampleBody.Case.class),
          Map.entry("SampleAgain", SampleBody.Again.class),
          Map.entry("Colleague", ReturnBody.ColleagueBody.class),
          Map.entry("ManagersWord", ReturnBody.WordBody.class),
          Map.entry("Work", WorkBody.class),
          Map.entry("WorkCounts", WorkBody.Counts.class),
          Map.entry("WorkRow", WorkBody.Row.class),
          Map.entry("MeetingRow", MeetingRowBody.class),
          Map.entry("Cases", CaseRows.class),
          Map.entry("CaseRow", CaseRows.Row.class),
          Map.entry("FoundCases", FoundCases.class),
          Map.entry("FoundCase", FoundCases.Row.class),
          Map.entry("FoundMeeting", SearchResults.MeetingMatch.class),
          Map.entry("SearchPaging", FoundCases.Paging.class),
          Map.entry("PersonSearchResults", PersonSearchResponse.class),
          Map.entry("PersonSearchResult", PersonSearchResponse.Result.class),
          Map.entry("SearchExcerpt", SubjectAccessResults.Excerpt.class),
          Map.entry("BundlePreview", SubjectAccessResource.PreviewResponse.class),
          Map.entry("BundleFile", BundlePreview.FileLine.class),
          Map.entry("CaseFile", CaseBody.class),
          Map.entry("CaseParts", CaseParts.class),
          Map.entry("ReviewParts", CaseParts.OfReview.class),
          Map.entry("CaseItselfParts", CaseParts.OfItself.class),
          Map.entry("Fact", FactBody.class),
          Map.entry("Review", ReviewBody.class),
          Map.entry("ReviewType", ReviewBody.TypeBody.class),
          Map.entry("Test", ReviewBody.TestBody.class),
          Map.entry("Finding", FindingBody.class),
          Map.entry("Step", StepBody.class),
          Map.entry("StepOutcome", StepBody.OutcomeBody.class),
          Map.entry("Owes", DueBody.Owes.class),
          Map.entry("Due", DueBody.class),
          Map.entry("Reckoning", ReckoningBody.class),
          Map.entry("SkippedDay", ReckoningBody.Skipped.class),
          Map.entry("CalendarVersion", ReckoningBody.Calendar.class),
          Map.entry("Offer", OfferBody.class),
          Map.entry("OfferChoice", OfferBody.ChoiceBody.class),
          Map.entry("Ask", AskBody.class),
          Map.entry("AskPart", AskBody.PartBody.class),
          Map.entry("CasePaper", CaseBody.CasePaper.class),
          Map.entry("Paper", PaperBody.class),
          Map.entry("PaperAnswers", PaperBody.Answers.class),
          Map.entry("PaperAnswer", PaperBody.Answer.class),
          Map.entry("PaperEntry", PaperBody.EntryOf.class),
          Map.entry("CaseDeclaration", CaseBody.DeclarationBody.class),
          Map.entry("WaitingRequest", WorkBody.Request.class),
          Map.entry("AccessAsked", AccessRequestsResource.Asked.class),
          Map.entry("AccessSaid", AccessResource.Said.class),
          Map.entry("Access", AccessBody.class),
          Map.entry("AccessReader", AccessBody.Reader.class),
          Map.entry("AccessWaiting", AccessBody.Request.class),
          Map.entry("AccessExcluded", AccessBody.Excluded.class),
          Map.entry("FindingToSee", CaseBody.FindingToSee.class),
          Map.entry("MeetingLink", CaseBody.MeetingLink.class),
          Map.entry("Journal", JournalResource.Journal.class),
          Map.entry("Actions", ActionsBody.class),
          Map.entry("Action", ActionBody.class),
          Map.entry("ActionSaid", ActionBody.SaidBody.class),
          Map.entry("OwnNotes", OwnNotesBody.class),
          Map.entry("OwnNote", OwnNotesBody.NoteBody.class),
          Map.entry("OwnTasks", OwnTasksBody.class),
          Map.entry("OwnTask", OwnTasksBody.TaskBody.class),
          Map.entry("AgencyReturn", ReturnBody.class),
          Map.entry("SavedAnswer", ReturnBody.SavedBody.class),
          Map.entry("SentReturn", ReturnBody.SentBody.class),
          Map.entry("Files", FilesBody.class),
          Map.entry("AttachedFile", FileBody.class),
          Map.entry("AgencyMails", AgencyMailsBody.class),
          Map.entry("AgencyMail", AgencyMailsBody.LastMail.class),
          Map.entry("Packs", PacksBody.class),
          Map.entry("PackLine", PacksBody.PackLineBody.class),
          Map.entry("Pack", PackBody.class),
          Map.entry("PackFile", PackBody.PackFileBody.class),
          Map.entry("PackPart", PackBody.PackPartBody.class),
          Map.entry("Passage", PackBody.PassageBody.class),
          Map.entry("Readings", ReadingsBody.class),
          Map.entry("ReadingRow", ReadingsBody.Row.class),
          Map.entry("ChainCheck", ChainCheck.class),
          Map.entry("SignedHeads", HeadsResource.Heads.class),
          Map.entry("SignedHead", HeadsResource.Head.class),
          Map.entry("SigningKeys", KeysResource.Keys.class),
          Map.entry("SigningKey", KeysResource.Key.class),
          Map.entry("Entry", EntryBody.class),
          Map.entry("EntryBy", EntryBody.By.class),
          Map.entry("Mark", EntryBody.MarkBody.class),
          Map.entry("CaseItself", CaseBody.ItselfBody.class),
          Map.entry("Bodies", MeetingsResource.Bodies.class),
          Map.entry("BodyRow", MeetingsResource.BodyRow.class),
          Map.entry("Body", BodyBody.class),
          Map.entry("Recurring", RecurringBody.class),
          Map.entry("Duties", DutiesResource.Duties.class),
          Map.entry("StandingDuty", StandingDutyBody.class),
          Map.entry("DutyDone", StandingDutyBody.DoneBody.class),
          Map.entry("AgendaItem", AgendaItemBody.class),
          Map.entry("Meetings", MeetingsResource.Meetings.class),
          Map.entry("Meeting", MeetingBody.class),
          Map.entry("Attendance", MeetingsResource.Attendance.class),
          Map.entry("AttendedRow", AttendedRow.class),
          Map.entry("Expected", MeetingBody.ExpectedBody.class),
          Map.entry("Minutes", MinutesBody.class),
          Map.entry("MinutesSending", MinutesBody.SendingBody.class),
          Map.entry("MinutesConfirmer", MinutesBody.ConfirmerBody.class),
          Map.entry("MinutesPart", MinutesBody.MinutesPartBody.class),
          Map.entry("WaitingMinutes", MinutesBody.WaitingMinutes.class),
          Map.entry("WaitingMinutesRow", MinutesBody.WaitingRow.class),
          Map.entry("Attendee", AttendeeBody.class),
          Map.entry("MeetingItem", MeetingBody.ItemBody.class),
          Map.entry("Quorum", QuorumBody.class),
          Map.entry("QuorumNeed", QuorumBody.NeedBody.class),
          Map.entry("NotCounted", QuorumBody.NotCountedBody.class),
          Map.entry("Seat", MeetingBody.SeatBody.class),
          Map.entry("Candidate", MeetingBody.CandidateBody.class),
          Map.entry("People", PeopleBody.class),
          Map.entry("Person", PeopleBody.PersonBody.class),
          Map.entry("HandedLink", PeopleBody.Handed.class),
          Map.entry("JoinedPartnership", JoinResource.Joined.class),
          Map.entry("PersonCover", PeopleBody.Cover.class),
          Map.entry("PersonInvitation", PeopleBody.Invitation.class),
          Map.entry("AccessNamed", AccessBody.Named.class),
          Map.entry("Appointment", PeopleBody.AppointmentBody.class),
          Map.entry("Vacancy", PeopleBody.VacancyBody.class),
          Map.entry("UnheldPost", PeopleBody.UnheldBody.class),
          Map.entry("Retention", RetentionBody.class),
          Map.entry("StoredData", StoredDataResponse.class),
          Map.entry("StoredItem", StoredDataResponse.ItemResponse.class),
          Map.entry("ErasureImpact", StoredDataResponse.ImpactResponse.class),
          Map.entry("DraftCounts", StoredDataResponse.DraftCounts.class),
          Map.entry("RetentionList", RetentionBody.ListBody.class),
          Map.entry("KeptRecord", RetentionBody.KeptBody.class),
          Map.entry("Callbacks", CallbacksBody.class),
          Map.entry("Callback", CallbacksBody.CallbackBody.class),
          Map.entry("NotTold", CallbacksBody.NotToldBody.class),
          Map.entry("CallbackSecret", CallbacksBody.MadeBody.class),
          Map.entry("ReferralForms", ReferralFormsBody.class),
          Map.entry("ReferralForm", ReferralFormsBody.FormBody.class),
          Map.entry("ReferralAsk", ReferralFormsBody.AskedBody.class),
          Map.entry("TurnsOn", ReferralFormsBody.TurnsOnBody.class),
          Map.entry("Mail", MailBody.class),
          Map.entry("MailNotSent", MailBody.NotSent.class),
          Map.entry("Unreached", MailBody.Unreached.class),
          Map.entry("ClosureDays", ClosuresBody.class),
          Map.entry("Closure", ClosuresBody.ClosureBody.class),
          Map.entry("BankHoliday", ClosuresBody.Holiday.class),
          Map.entry("ForetoldDates", ForetoldBody.class),
          Map.entry("MovedDate", ForetoldBody.Moved.class),
          Map.entry("OutOfOrder", ForetoldBody.OutOfOrderBody.class),
          Map.entry("PeopleJournal", PeopleResource.Journal.class),
          Map.entry("Reason", ReasonBody.class),
          Map.entry("Rule", RuleBody.class),
          Map.entry("Citation", RuleBody.Cites.class));

  static Stream<String> answers() {
    return ANSWERS.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("answers")
  void has_the_same_parts_and_the_same_may_be_absent(String schema) {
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
  void lists_every_code_that_is_answered_or_taken() {
    assertCodes("/Entry/properties/kind", happenings());
    assertCodes("/Entry/properties/basis", codes(Basis.class));
    assertCodes("/Basis", codes(Basis.class));
    assertCodes("/Mode", codes(Mode.class));
    assertCodes("/AttendanceClass", codes(AttendanceClass.class));
    assertCodes("/Vote/properties/ballot", codes(Ballot.class));
    assertCodes("/Mark/properties/kind", codes(Mark.Kind.class));
    assertCodes("/Due/properties/state", codes(Due.State.class));
    assertCodes("/Recurring/properties/state", codes(Expected.State.class));
    assertCodes("/AgendaItem/properties/publicity", codes(AgendaItem.Publicity.class));
    assertCodes("/Step/properties/state", codes(StepStanding.State.class));
    assertCodes("/Offer/properties/act", codes(Offer.Act.class));
    assertCodes("/Ask/properties/kind", codes(FieldKind.class));
    assertCodes("/AskPart/properties/kind", codes(FieldKind.class));
    assertCodes("/Test/properties/strength", codes(CriteriaTest.Strength.class));
    assertCodes("/Finding/properties/answer", codes(Answer.class));
    assertCodes("/HoldingKind", codes(PeopleBody.Kind.class));
    assertCodes("/EndedBecause", codes(AppointmentEnded.Because.class));
    assertCodes("/Appointment/properties/state", codes(PeopleBody.State.class));
    assertCodes("/Vacancy/properties/kind", codes(Vacancy.Kind.class));
    assertCodes("/Quorum/properties/state", codes(QuorumVerdict.State.class));
    assertCodes("/Reason/properties/kind", codes(Reason.Kind.class));
    assertCodes("/ReadingRow/properties/what", codes(ReadKind.class));
    assertCodes("/Minutes/properties/state", codes(MinutesView.State.class));
    assertCodes("/AttachedFile/properties/state", codes(FileView.State.class));
    assertCodes("/Closure/properties/state", codes(Closure.State.class));
    assertCodes("/MovedDate/properties/change", codes(MovedDate.Change.class));
    assertCodes("/Rule/properties/level", codes(Enforcement.class));
    assertCodes("/CasePart", codes(CaseParts.Part.class));
    assertCodes("/ChangeKind", codes(ChangeKind.class));
  }

  @Test
  void describes_every_entry_that_a_case_takes_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/CaseEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(CaseForms.names(), described);
  }

  @Test
  void describes_every_entry_about_people_and_no_other() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/PeopleEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(PeopleForms.names(), described);
  }

  @Test
  void describes_all_that_may_be_said_about_who_opens_a_case_and_no_more() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/AccessEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(AccessForms.names(), described);
  }

  @Test
  void describes_all_that_an_agency_does_with_its_return_and_no_more() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/ReturnEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(ReturnForms.names(), described);
  }

  @Test
  void describes_all_that_is_done_with_minutes_and_no_more() {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at("/MinutesEntry/discriminator/mapping").fieldNames().forEachRemaining(described::add);
    assertEquals(MinutesForms.names(), described);
  }

  private static void assertCodes(String at, Set<String> codes) {
    Set<String> described = new TreeSet<>();
    SCHEMAS.at(at + "/enum").forEach(code -> described.add(code.asText()));
    assertEquals(codes, described, at);
  }

  private static <E extends Enum<E>> Set<String> codes(Class<E> type) {
    return new TreeSet<>(Codes.all(type).keySet());
  }

  private static Set<String> happenings() {
    return Arrays.stream(Happening.class.getPermittedSubclasses())
        .map(Codes::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> names(RecordComponent[] parts, boolean absentToo) {
    return Arrays.stream(parts)
        .filter(p -> absentToo || p.getType() != Optional.class)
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
