package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.words;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.CommissionCommand.AppointReviewer;
import org.candour.application.common.command.CommissionCommand.RecordCandidate;
import org.candour.application.common.command.CommissionCommand.RecordCost;
import org.candour.application.common.command.CommissionCommand.RemoveReviewer;
import org.candour.application.common.command.CommissionCommand.ReplyAsReviewer;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.AccountProfile;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.work.home.AssignedReview;
import org.candour.application.work.home.CaseTaskList;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.EarlierRelease;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;
import org.candour.engine.documents.Gaps;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.TaskLinks;
import org.candour.web.common.Link;
import org.candour.web.common.UnheldWarning;
import org.candour.web.reviews.commission.ReviewerPanel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test takes its own copy of the demo's review that has a reviewer. */
@Tag("database")
class ReviewerAppointmentTest {
  private static final Instant START = Instant.parse("2026-06-10T09:00:00Z");
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final TenantUser MANAGER = user("grace-adeyemi");
  private static final TenantUser REVIEWER = user("miriam-aldous");
  private static final String REPLACE = "Appoint another reviewer";
  private static final String RELEASE = "End the appointment if their work is finished";
  private static final String GROUP = "review-group";
  private static final String PROMISE = "Keep a promise to the family";

  @AutoClose
  private static final DemoFixture original = new DemoFixture(InstallationFixture.create(), START);

  private static String appointed;

  @AutoClose private final DemoFixture demo = original.copy(MK.value());
  private final Casework casework = demo.casework;
  private String reference = appointed;

  @BeforeAll
  static void start() throws Exception {
    DemoPeopleFixture.copyInto(original.installation, MK.value());
    appointed = runScript(original, line -> true);
  }

  /** Runs the script as far as its lines are wanted, and returns the case's reference. */
  private static String runScript(DemoFixture demo, Predicate<JsonNode> wanted) {
    var lines = DemoFixture.scriptWith(MK, "appoint-reviewer").valueStream().takeWhile(wanted);
    return demo.run(MK, JsonSerialisation.MAPPER.createArrayNode().addAll(lines.toList()));
  }

  private String reviewWithoutCandidates() {
    return runScript(demo, line -> !line.path("do").asText().equals("record-cost"));
  }

  private static TenantUser user(String person) {
    return new TenantUser(MK, new PersonId(person));
  }

  private Outcome<CommissionView> execute(TenantUser user, CommissionCommand command) {
    return casework.commissions().execute(user, reference, command, NOW);
  }

  private CommissionView commission(TenantUser user, CommissionCommand command) {
    return done(execute(user, command));
  }

  private CommissionView.OfReview review(TenantUser user) {
    return casework.commissions().view(user, reference).orElseThrow().review(REVIEW).orElseThrow();
  }

  private List<CommissionView.Standing> standingsOnOverview() {
    return casework
        .overview()
        .view(MANAGER, reference)
        .orElseThrow()
        .background()
        .commissions()
        .stream()
        .flatMap(commission -> commission.reviewers().stream())
        .map(CommissionView.Reviewer::standing)
        .toList();
  }

  private long addCandidate(String name, String address, long pence) {
    Map<String, Value> criteria = Map.of("reviewer-independent", YES, "reviewer-qualified", YES);
    commission(
        MANAGER,
        new RecordCandidate(
            REVIEW,
            name,
            Optional.of(address),
            pence,
            Optional.empty(),
            Optional.empty(),
            criteria));
    done(choose(name));
    List<Candidate> all = review(MANAGER).commission().candidates();
    return all.get(all.size() - 1).sequence();
  }

  private Outcome<?> choose(String name) {
    Map<String, Value> answers =
        Map.of("chosen-candidate", words(name), "best-value", words("Invented."));
    return demo.attempt(user("susan-bright"), reference, doStep("best-value", answers));
  }

  private static AppointReviewer appoint(long candidate) {
    return new AppointReviewer(
        REVIEW, candidate, Optional.empty(), Optional.of("Available now."), Map.of(), true);
  }

  private void removeReviewer() {
    commission(
        MANAGER,
        new RemoveReviewer(
            REVIEW,
            review(MANAGER).commission().current().get(0).appointed().appointment(),
            "She is unwell."));
  }

  private static RecordCost cost(CostKind kind, long pence, Optional<Long> commitment) {
    return new RecordCost(REVIEW, kind, pence, commitment, Optional.of("Invented."));
  }

  private List<String> listedFor(TenantUser user) {
    return casework.lists().cases(user, reference, 1).rows().stream()
        .map(ListRows.CaseRow::reference)
        .toList();
  }

  @Test
  void the_reviewer_reads_this_review_and_no_other_until_appointed_to_it() {
    assertThat(demo.view(REVIEWER, reference).reads(REVIEW)).isTrue();
    assertThat(listedFor(REVIEWER)).containsExactly(reference);
    Caller caller = casework.partnerships().resolveCaller(REVIEWER).orElseThrow();
    assertThat(caller.role()).isEqualTo(PrimaryRole.REVIEWER);
    assertThat(caller.agencies()).isEmpty();

    reference = reviewWithoutCandidates();
    assertThat(casework.cases().view(REVIEWER, reference)).isEmpty();
    assertThat(listedFor(REVIEWER)).isEmpty();
    a_step_that_an_earlier_release_ticked_is_a_gap_until_a_reviewer_is_named();
  }

  @Test
  void the_reviewer_sees_no_rival_quote_reason_or_cost_which_subject_access_finds() {
    String history = demo.view(REVIEWER, reference).history().toString();
    assertThat(history)
        .contains("Which method do you propose")
        .doesNotContain("Howard Teale", "lower quote", "knows the subject", "Legal advice");
    assertThat(review(user("susan-bright")).commission().candidates()).hasSize(2);
    assertThat(demo.recordsAbout(MANAGER, "Howard Teale"))
        .flatMap(SubjectAccessResults.Result::excerpts)
        .extracting(SubjectAccessResults.Excerpt::section)
        .anyMatch(title -> title.endsWith("Candidate for reviewer recorded (Howard Teale)"));
  }

  @Test
  void costs_over_budget_open_the_escalation_and_an_invoice_is_not_counted_twice() {
    assertThat(review(MANAGER).stepsOpenedByFigures()).isEmpty();
    demo.overspend(MANAGER, reference);
    Costs costs = review(MANAGER).commission().costs();
    assertThat(costs.overspend()).isEqualTo(50_000);
    assertThat(review(MANAGER).stepsOpenedByFigures())
        .extracting(Step::id)
        .containsExactly("overspend-escalated");

    Optional<Long> fee = costs.of(CostKind.COMMITMENT).findFirst().map(Costs.Line::sequence);
    commission(MANAGER, cost(CostKind.INVOICE, 200_000, fee));
    assertThat(review(MANAGER).commission().costs().total()).isEqualTo(850_000);
    assertRefused(
        execute(MANAGER, cost(CostKind.CREDIT, 900_000, Optional.empty())), "more than the total");
    assertRefused(execute(MANAGER, cost(CostKind.INVOICE, -1, Optional.empty())), "more than £0");
    assertRefused(
        execute(REVIEWER, cost(CostKind.INVOICE, 1, Optional.empty())), "Only the business unit");
  }

  @Test
  void a_replacement_is_invited_without_an_agency_and_takes_over_the_open_request() {
    removeReviewer();
    assertThat(casework.cases().view(REVIEWER, reference)).isEmpty();
    assertThat(listedFor(REVIEWER)).isEmpty();
    commission(MANAGER, cost(CostKind.CREDIT, 500_000, Optional.empty()));

    IssuedInvitationLink link =
        commission(MANAGER, appoint(addCandidate("Ivo Lane", "ivo@example.org", 400_000)))
            .link()
            .orElseThrow();
    assertThat(review(MANAGER).reviewers())
        .extracting(CommissionView.Reviewer::standing)
        .containsExactly(CommissionView.Standing.ENDED, CommissionView.Standing.INVITED);
    assertThat(
            ReviewerPanel.of(casework.commissions().view(MANAGER, reference).orElseThrow())
                .reviews())
        .flatMap(ReviewerPanel.Section::reviewers)
        .map(ReviewerPanel.ReviewerLine::status)
        .containsExactly("Ended", "Invited, not yet accepted");
    assertThat(review(MANAGER).reviewers())
        .last()
        .extracting(CommissionView.Reviewer::name)
        .isEqualTo("Ivo Lane");
    assertThat(review(MANAGER).review().steps())
        .flatMap(StepStatus::due)
        .flatMap(due -> due.unassignedReason().stream().toList())
        .containsOnly("The invitation to this role has not been accepted yet");
    assertThat(standingsOnOverview()).endsWith(CommissionView.Standing.INVITED);
    TenantUser ivo = user("ivo");
    done(casework.invitationAcceptance().acceptInvitation(ivo, AccountProfile.DEMO, link.secret()));

    assertThat(standingsOnOverview()).endsWith(CommissionView.Standing.ACTIVE);
    assertThat(casework.reviewTasks().assignedTo(ivo).orElseThrow())
        .extracting(AssignedReview::reference, AssignedReview::requests)
        .containsExactly(tuple(reference, 1));
    assertThat(casework.home().view(ivo).orElseThrow().datedTasks())
        .anyMatch(row -> row.name().equals("Reply to a written request"));
    ReplyAsReviewer reply =
        new ReplyAsReviewer(
            REVIEW, review(ivo).commission().unanswered().get(0).asked().place(), "I will.");
    assertRefused(execute(MANAGER, reply), "Only this review’s reviewer");
    commission(ivo, reply);
    assertThat(casework.home().view(ivo).orElseThrow().datedTasks())
        .noneMatch(row -> row.name().equals("Reply to a written request"));
    assertRefused(execute(ivo, reply), "not waiting for a reply");
  }

  @Test
  void a_reviewer_is_told_of_the_appointment_with_or_without_an_account() {
    demo.setEmail(MANAGER, REVIEWER.person(), "Miriam Aldous", "miriam-aldous@example.org");
    removeReviewer();
    long una = addCandidateWithinBudget("una@example.org");
    commission(
        MANAGER,
        new AppointReviewer(
            REVIEW, una, Optional.empty(), Optional.of("Available now."), Map.of(), false));
    commission(MANAGER, appoint(addCandidate("Miriam Aldous", "miriam-aldous@example.org", 100)));

    List<RenderedMail> sent = mail();
    assertThat(sent)
        .filteredOn(mail -> mail.address().equals("una@example.org"))
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.subject()).startsWith("You have been appointed to a review");
              assertThat(mail.joinPath()).isPresent();
            });
    assertThat(sent)
        .filteredOn(mail -> mail.person().equals(REVIEWER.person()))
        .flatMap(RenderedMail::items)
        .extracting(MailItem::subject)
        .contains("You have been appointed to a review (" + reference + ")");
    assertThat(sent.toString()).doesNotContain("Available now", "£");
  }

  private List<RenderedMail> mail() {
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK);
  }

  private List<RenderedMail.Invitation.Kind> calendarOfReviewer() {
    return mail().stream()
        .filter(mail -> mail.person().equals(REVIEWER.person()))
        .flatMap(mail -> mail.invitation().stream())
        .map(RenderedMail.Invitation::kind)
        .toList();
  }

  @Test
  void an_item_about_the_review_invites_its_reviewer_to_that_item_until_they_are_replaced() {
    demo.setEmail(MANAGER, REVIEWER.person(), "Miriam Aldous", "miriam-aldous@example.org");
    String other = reviewWithoutCandidates();
    var start = new AtInstant(START.plus(Duration.ofDays(7)));
    String meeting = demo.book(MANAGER, GROUP, start, terms(other));
    assertThat(calendarOfReviewer()).isEmpty();

    demo.atMeeting(MANAGER, GROUP, meeting, terms(reference));
    assertThat(calendarOfReviewer()).containsExactly(RenderedMail.Invitation.Kind.INVITED);
    var reply = new ScheduleCommand.AnswerInvitation(REVIEWER.person(), true, Optional.empty());
    MeetingView seen = demo.atMeeting(REVIEWER, GROUP, meeting, reply);
    assertThat(seen.cases().values())
        .extracting(MeetingView.CaseLabel::reference)
        .containsExactly(reference);

    var target = new PackTarget.OfMeeting(GROUP, meeting);
    done(demo.packs.send(MANAGER, target, new PackCommand.SendPack(Map.of()), NOW));
    demo.packPdfs.run("node", true);
    assertThat(mail())
        .filteredOn(mail -> mail.person().equals(REVIEWER.person()))
        .anyMatch(mail -> mail.subject().startsWith("Papers ready"))
        .noneMatch(mail -> mail.items().toString().contains("deputy"));
    assertThat(pack(MANAGER, target)).contains(other);
    assertThat(pack(REVIEWER, target))
        .contains(reference)
        .doesNotContain(other, "Howard Teale", "lower quote", "Legal advice", "£");

    removeReviewer();
    assertThat(calendarOfReviewer()).containsExactly(RenderedMail.Invitation.Kind.REMOVED);
  }

  @Test
  void a_replaced_reviewer_reads_the_venue_and_link_of_no_meeting_even_one_that_has_begun() {
    demo.setEmail(MANAGER, REVIEWER.person(), "Miriam Aldous", "miriam-aldous@example.org");
    Instant now = demo.clock.instant();
    String begun = demo.book(MANAGER, GROUP, new AtInstant(now), terms(reference));
    String laterToday =
        demo.book(MANAGER, GROUP, new AtInstant(now.plus(Duration.ofHours(2))), terms(reference));
    List<String> meetings = List.of(begun, laterToday);
    meetings.forEach(meeting -> locate(meeting, "first"));
    assertThat(calendarOfReviewer()).containsOnly(RenderedMail.Invitation.Kind.INVITED);
    assertThat(meetings).allMatch(meeting -> details(REVIEWER, meeting).link().endsWith("first"));

    removeReviewer();
    appointToAnotherReview();
    meetings.forEach(meeting -> locate(meeting, "second"));

    assertThat(details(REVIEWER, laterToday)).isEqualTo(MeetingDetails.NONE);
    assertThat(details(REVIEWER, begun)).isEqualTo(MeetingDetails.NONE);
    assertThat(calendarOfReviewer()).containsOnly(RenderedMail.Invitation.Kind.REMOVED);
    assertThat(details(user("susan-bright"), begun).link()).endsWith("second");
    assertThat(casework.meetings().view(MANAGER, GROUP, begun).orElseThrow().expected())
        .as("the record of who was expected")
        .anyMatch(invitee -> invitee.person().equals(REVIEWER.person()));
  }

  /** She can then still sign in, and receive email. */
  private void appointToAnotherReview() {
    runScript(demo, line -> true);
  }

  private void locate(String meeting, String name) {
    var details =
        new ScheduleCommand.SetMeetingDetails(
            "https://video.example.org/" + name, "The " + name + " room", Optional.empty());
    demo.atMeeting(MANAGER, GROUP, meeting, details);
  }

  private MeetingDetails details(TenantUser reader, String meeting) {
    return casework.meetings().view(reader, GROUP, meeting).orElseThrow().details();
  }

  private static AgendaCommand.ListItem terms(String ofCase) {
    return new AgendaCommand.ListItem(ofCase, REVIEW, "terms-of-reference");
  }

  private String pack(TenantUser reader, PackTarget target) {
    PackView pack = demo.packs.view(reader, target, 1).orElseThrow();
    return pack.cover() + " " + pack.parts();
  }

  @ParameterizedTest
  @CsvSource({"terms-of-reference,true", "best-value,false", "overspend-escalated,false"})
  void the_reviewer_has_no_part_in_an_item_on_quotes_or_costs(String step, boolean takesPart) {
    String id = demo.view(MANAGER, reference).id();
    LoadedCase loaded = demo.read(MANAGER, request -> request.load(id));
    var roles =
        new ReviewRoles(loaded.caseFile(), loaded.assessment().review(REVIEW).orElseThrow());
    assertThat(
            roles.invitedTo(step, new AtInstant(demo.clock.instant())).contains(REVIEWER.person()))
        .isEqualTo(takesPart);
    assertThat(
            AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), REVIEWER.person())
                .considers(REVIEW, step))
        .isEqualTo(takesPart);
    assertThat(
            AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), MANAGER.person())
                .considers(REVIEW, step))
        .isTrue();
  }

  @Test
  void lists_say_that_a_review_has_no_reviewer_although_another_review_has_one() {
    reference = untilDraft();
    var due =
        new ProgressCommand.ExtendDeadline(
            REVIEW, "draft-report", "MK-I-10", LocalDate.of(2026, 9, 1), "Agreed.");
    demo.onCase(MANAGER, reference, due);
    assertThat(casework.lists().unassignedWork(MANAGER))
        .extracting(row -> row.details().vacancy().orElseThrow())
        .containsOnly("The invitation to this role has not been accepted yet");

    removeReviewer();

    assertThat(casework.lists().unassignedWork(MANAGER))
        .extracting(ListedTask::reference, listed -> listed.details().vacancy())
        .containsOnly(tuple(reference, Optional.of("This role is vacant")));
  }

  @Test
  void an_invitation_needs_an_address_and_is_withdrawn_when_its_appointment_ends() {
    removeReviewer();
    long una = addCandidateWithinBudget("");
    assertRefused(execute(MANAGER, appoint(una)), "email address");
    assertThat(refusal(execute(MANAGER, appointAt(una, "una")))).isEqualTo(WorkEmailAddress.WRONG);
    IssuedInvitationLink link =
        commission(MANAGER, appointAt(una, "una@example.org")).link().orElseThrow();
    removeReviewer();
    casework
        .invitationAcceptance()
        .acceptInvitation(user("una"), AccountProfile.DEMO, link.secret());
    assertThat(casework.partnerships().resolveCaller(user("una"))).isEmpty();
  }

  private long addCandidateWithinBudget(String address) {
    commission(MANAGER, cost(CostKind.CREDIT, 500_000, Optional.empty()));
    return addCandidate("Una Cole", address, 450_000);
  }

  @Test
  void a_higher_quote_takes_a_reason_and_agency_staff_are_not_independent() {
    demo.setEmail(MANAGER, new PersonId("tom-ferris"), "Tom Ferris", "tom@example.org");
    long candidate = addCandidateWithinBudget("tom@example.org");
    assertRefused(
        execute(
            MANAGER,
            new AppointReviewer(
                REVIEW, candidate, Optional.empty(), Optional.empty(), Map.of(), true)),
        "another quote is lower");
    assertRefused(execute(MANAGER, appoint(candidate)), "one of the partnership’s agencies");
    assertThat(review(MANAGER).reviewers()).hasSize(1);
  }

  private static AppointReviewer appointAt(long candidate, String address) {
    return new AppointReviewer(
        REVIEW, candidate, Optional.of(address), Optional.of("Available now."), Map.of(), true);
  }

  @Test
  void only_the_candidate_whom_the_group_last_chose_is_appointed() {
    removeReviewer();
    long una = addCandidateWithinBudget("una@example.org");
    long ivo = addCandidate("Ivo Lane", "ivo.lane@example.org", 400_000);

    assertRefused(choose("Ivo"), "one of this review’s candidates");
    assertRefused(execute(MANAGER, appoint(una)), "not the candidate chosen");
    assertRefused(
        execute(MANAGER, appointAt(ivo, "una@example.org")), "already has an email address");
    commission(MANAGER, appoint(ivo));
  }

  @Test
  void an_open_promise_moves_to_the_work_list_of_whoever_is_named_as_the_family_contact() {
    TenantUser lead = user("nina-calloway");
    assertThat(ownTasks(lead)).doesNotContain(PROMISE);

    demo.onCase(MANAGER, reference, new ContactCommand.NameFamilyContact(lead.person()));

    assertThat(ownTasks(lead)).contains(PROMISE);
    assertThat(ownTasks(MANAGER)).doesNotContain(PROMISE);
  }

  private List<String> ownTasks(TenantUser user) {
    return casework.lists().work(user, true, 1).due().rows().stream()
        .filter(row -> row.reference().equals(reference))
        .map(ListedTask::name)
        .toList();
  }

  @Test
  void reporting_an_appointment_that_breaks_a_rule_invites_no_one() {
    commission(MANAGER, cost(CostKind.CREDIT, 500_000, Optional.empty()));
    long notIndependent = review(MANAGER).commission().candidates().get(1).sequence();
    CommandOptions report = NOW.reportedAt(new AtInstant(START));
    assertRefused(
        casework.commissions().execute(MANAGER, reference, appoint(notIndependent), report),
        "independent");
    assertThat(review(MANAGER).reviewers()).hasSize(1);
  }

  private void a_step_that_an_earlier_release_ticked_is_a_gap_until_a_reviewer_is_named() {
    ProgressCommand.DoStep tick =
        doStep("reviewer", Map.of("reviewer-independent", YES, "reviewer-qualified", YES));
    assertRefused(demo.attempt(MANAGER, reference, tick), "appointing a candidate");
    EarlierRelease.storeWithGap(
        casework,
        MANAGER,
        reference,
        new ProgressEvent.StepDone(
            "review-1", "reviewer", Optional.empty(), Optional.empty(), tick.answers()),
        Commission.UNNAMED);
    assertThat(gaps()).contains(Commission.UNNAMED);
    assertThat(casework.cases().view(REVIEWER, reference)).isEmpty();

    commission(MANAGER, appoint(addCandidate("Miriam Aldous", "miriam-aldous@example.org", 100)));
    assertThat(gaps()).doesNotContain(Commission.UNNAMED);
    assertThat(casework.cases().view(REVIEWER, reference)).isPresent();
  }

  private List<String> gaps() {
    CaseView view = demo.view(MANAGER, reference);
    return Gaps.in(view.assessment(), view.history()).stream().map(Gaps.Gap::description).toList();
  }

  @Test
  void the_case_says_that_its_reviewer_is_invited_only_while_the_invitation_stands() {
    reference = untilDraft();
    assertThat(warnings()).singleElement().asString().endsWith("has not been accepted yet.");

    String invited = reference;
    reference = untilDraft();
    removeReviewer();

    assertThat(warnings()).singleElement().asString().endsWith("no one has this role.");
    reference = invited;
    assertThat(warnings()).singleElement().asString().endsWith("has not been accepted yet.");
  }

  /** Runs a review up to its draft report, with a reviewer who has no account yet. */
  private String untilDraft() {
    ArrayNode lines = JsonSerialisation.MAPPER.createArrayNode();
    invitingItsReviewer()
        .valueStream()
        .takeWhile(line -> !line.path("step").asText().equals("draft-report"))
        .forEach(lines::add);
    return demo.run(MK, lines);
  }

  private static JsonNode invitingItsReviewer() {
    JsonNode lines = DemoFixture.scriptWith(MK, "publish-release");
    lines
        .findParents("address")
        .forEach(candidate -> ((ObjectNode) candidate).put("address", "invited@example.org"));
    return lines;
  }

  @Test
  void an_invited_reviewer_is_not_awaited_once_the_report_is_signed_off() {
    reference = demo.run(MK, invitingItsReviewer());

    assertThat(
            ReviewerPanel.of(casework.commissions().view(MANAGER, reference).orElseThrow())
                .reviews())
        .flatMap(ReviewerPanel.Section::reviewers)
        .map(ReviewerPanel.ReviewerLine::status)
        .containsExactly("Report signed off");
  }

  private List<String> warnings() {
    CaseView view = demo.view(MANAGER, reference);
    return UnheldWarning.of(view.caller(), reference, view.permissions().unheld()).stream()
        .map(UnheldWarning::problem)
        .filter(problem -> problem.contains("eviewer"))
        .toList();
  }

  private List<ListedTask> listedTasks(String name) {
    return casework
        .home()
        .tasks(MANAGER, ListRows.WorkFilter.Due.ALL, 1, false)
        .orElseThrow()
        .page()
        .rows()
        .stream()
        .filter(row -> row.reference().equals(reference) && row.name().equals(name))
        .toList();
  }

  @Test
  void an_ended_appointment_leaves_a_task_until_another_reviewer_is_appointed() {
    assertThat(listedTasks(REPLACE)).isEmpty();

    removeReviewer();

    assertThat(listedTasks(REPLACE)).singleElement().matches(row -> row.need().isPresent());
    CaseTaskList own = casework.home().inCase(MANAGER, reference).orElseThrow();
    assertThat(own.rows())
        .filteredOn(row -> row.listed().name().equals(REPLACE))
        .extracting(new TaskLinks(own.view())::url)
        .containsExactly(CaseHeader.url(own.view()) + "/reviewer");

    commission(MANAGER, appoint(addCandidateWithinBudget("una@example.org")));
    assertThat(listedTasks(REPLACE)).isEmpty();
  }

  @Test
  void a_published_review_prompts_the_unit_to_end_the_appointment() {
    assertThat(notices(MANAGER)).noneMatch(text -> text.endsWith(RELEASE));
    reference = demo.run(MK, DemoFixture.scriptWith(MK, "publish-release"));
    assertThat(notices(MANAGER)).anyMatch(text -> text.endsWith(RELEASE));
    assertThat(notices(user("imran-qureshi"))).noneMatch(text -> text.endsWith(RELEASE));

    removeReviewer();

    assertThat(notices(MANAGER)).noneMatch(text -> text.endsWith(RELEASE));
    assertThat(listedTasks(REPLACE)).isEmpty();
  }

  private List<String> notices(TenantUser user) {
    return new CaseNotices(demo.view(user, reference), "")
        .links().stream().map(Link::text).toList();
  }

  @Test
  void a_credit_against_a_commitment_reduces_what_is_committed_and_counts_once() {
    Costs before = review(MANAGER).commission().costs();
    Costs.Line fee = before.of(CostKind.COMMITMENT).findFirst().orElseThrow();
    Optional<Long> against = Optional.of(fee.sequence());
    long left = before.remainderOf(fee);

    assertRefused(execute(MANAGER, cost(CostKind.CREDIT, left + 1, against)), "not yet invoiced");
    commission(MANAGER, cost(CostKind.CREDIT, left, against));

    Costs after = review(MANAGER).commission().costs();
    assertThat(after.notYetInvoiced()).isEqualTo(before.notYetInvoiced() - left);
    assertThat(after.total()).isEqualTo(before.total() - left);
    assertRefused(
        execute(MANAGER, cost(CostKind.BUDGET, 100, against)), "Only an invoice or a credit");
  }
}
