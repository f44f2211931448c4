package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Commands.requestReturns;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.pastReview;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.cases.StepResponse;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AddReviewUnderWay;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PastStep;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UninvitedReviewer;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewProgress;
import org.candour.web.cases.TaskLinks;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A review that began before its partnership opened")
class ReviewUnderWayTest {
  private static final TenantUser UNIT = user("northshire", ANN.value());
  private static final PersonId STAFF = new PersonId("staff");
  private static final PastStep NOTIFIED = step("panel-notified", "2026-08-28", "");
  private static final PastStep DECIDED = step("decision", "2026-09-15", "local-review");
  private static final PastStep SENT = step("outcome-sent", "2026-09-17", "");
  private static final PastStep APPOINTED =
      new PastStep(
          "reviewer-appointed",
          false,
          LocalDate.of(2026, 10, 12),
          Optional.empty(),
          Map.of(PastStep.APPOINTEE, words("Stuart Eze")));

  @AutoClose private static final InstallationFixture own = InstallationFixture.create();
  private static PolicyEditingFixture office;
  private static Casework casework;

  @BeforeAll
  static void start() throws Exception {
    office = PolicyEditingFixture.begun(own, "northshire");
    casework = office.casework();
    for (PersonId person : List.of(BEN, STAFF)) {
      office.setEmail(UNIT, person, "Sam " + person.value(), person.value() + "@example.org");
    }
    office.appoint(
        UNIT, STAFF, "police-force", new WorksFor("police-force"), LocalDate.of(2026, 1, 1));
  }

  @Test
  void has_its_true_deadlines_and_no_breach() {
    CaseView added = done(add(command("Kieran Maddox", NOTIFIED, DECIDED, SENT, APPOINTED)));
    assertThat(ReviewProgress.of(review(added), office.now()).clock().orElseThrow().due())
        .isEqualTo("2027-03-15");
    assertThat(overview().topics().liveReviews().rows())
        .anyMatch(row -> row.contains(added.reference()) && row.contains("15 March 2027"));
    assertThat(FirstLimit.of(review(added)).orElseThrow().met().orElseThrow().used()).isEqualTo(15);
    assertThat(status(added, "decision").doneOutside()).isTrue();
    assertThat(added.history()).allMatch(JournalEntry::effective);
    assertThat(added.tasks())
        .extracting(task -> task.task().step())
        .contains("terms-drafted")
        .doesNotContain("agency-facts", "decision", "outcome-sent");
  }

  @Test
  void is_under_way_on_the_overview_until_its_decision_is_withdrawn() {
    int before = count(Measure.REVIEWS_UNDER_WAY);
    CaseView added = done(add(command("Noor Field", NOTIFIED, DECIDED)));

    assertThat(count(Measure.REVIEWS_UNDER_WAY)).isEqualTo(before + 1);
    assertThat(overview().topics().liveReviews().rows())
        .filteredOn(row -> row.contains(added.reference()))
        .singleElement()
        .asString()
        .contains("(added while under way)");

    execute(added, withdrawEntry(status(added, "decision").sequence().orElseThrow()));
    assertThat(count(Measure.REVIEWS_UNDER_WAY)).isEqualTo(before);
  }

  @Test
  void is_counted_after_an_erasure_but_not_once_it_is_set_aside() {
    List<Total> without = overview().totals();
    CaseView added = done(add(command("Eli Marsh", NOTIFIED, DECIDED, SENT)));
    List<Total> with = overview().totals();

    execute(added, erasure(added, "person-name"::equals));
    assertThat(overview().totals()).isEqualTo(with).isNotEqualTo(without);

    CommandOptions withReason = because("It was decided in another case.");
    office.onCase(
        UNIT,
        added.reference(),
        new ReviewCommand.VoidCase(Optional.empty(), "A duplicate."),
        withReason);
    assertThat(overview().totals()).isEqualTo(without);
  }

  @Test
  void sends_no_email_although_a_referral_does() {
    int before = emails();
    CaseView added = done(add(command("Quiet Arrival", NOTIFIED, DECIDED)));
    casework.reminders().enqueue(office.partnership());
    assertThat(emails()).isEqualTo(before);
    office.refer(UNIT, referral("Loud Arrival"));
    assertThat(emails()).isGreaterThan(before);
    assertThat(added.tasks()).isNotEmpty();
  }

  @Test
  void gives_a_ticked_step_no_date_and_keeps_it_done_when_agencies_are_named() {
    CaseView added = done(add(command("Tia Brook", NOTIFIED, DECIDED)));
    CaseView named = execute(added, nameAgency("police-force"));
    StepStatus returns = status(named, "agency-facts");
    assertThat(returns.state()).isEqualTo(StepStatus.State.MET);
    assertThat(returns.knownDate()).isEmpty();
    assertThat(returns.due()).isEmpty();
    assertThat(StepResponse.of(returns).undated()).isTrue();
    OnDate day = new OnDate(LocalDate.of(2026, 9, 8));
    CaseView corrected =
        execute(
            added,
            new CorrectionCommand.Correct(
                returns.sequence().orElseThrow(),
                CorrectionEvent.Corrected.HAPPENED,
                new Value.Moment(day)));
    assertThat(status(corrected, "agency-facts").knownDate()).contains(day);
  }

  @Test
  void is_refused_with_dates_or_outcomes_that_cannot_be_true() {
    assertThat(refusalOf(step("decision", "2026-12-22", "none")))
        .contains("must not be in the future");
    assertThat(refusalOf(step("decision", "2026-08-25", "none")))
        .contains("cannot be before the referral");
    assertThat(refusalOf(step("panel-notified", "2025-08-28", "")))
        .contains("cannot be before the incident");
    assertThat(refusalOf(DECIDED, step("draft-report", "2026-09-14", "")))
        .contains("cannot be before “Decision recorded”");
    assertThat(refusalOf(step("decision", "2026-09-15", "none"), APPOINTED))
        .contains("does not follow from the outcomes");
    assertThat(refusalOf(APPOINTED)).contains("depends on “Decision recorded”");
    assertThat(refusalOf(step("decision", "2026-09-15", ""))).contains("Select the outcome");
    assertThat(refusalOf(DECIDED, DECIDED)).contains("listed twice");
    assertThat(refusalOf(step("lunch", "2026-09-15", ""))).contains("is not a step");
  }

  @Test
  void is_added_once_unless_the_first_was_a_mistake() {
    CaseView first = done(add(command("Twice Over")));
    assertRefused(
        add(command("twice OVER", NOTIFIED)), "already been added, as " + first.reference());
    execute(first, new ReviewCommand.VoidCase(Optional.empty(), "Wrong dates."));
    done(add(command("Twice Over", NOTIFIED)));
  }

  @Test
  void continues_an_imported_review_once() {
    PastReview past = pastReview("RR-7", "rapid-review", LocalDate.of(2026, 8, 26), List.of());
    own.saveHistory(office.partnership(), List.of(past));
    Function<String, AddReviewUnderWay> continuing =
        name ->
            new AddReviewUnderWay(
                referral(name),
                past.dates().received(),
                List.of(),
                List.of(),
                Optional.of(past.id()));
    done(add(continuing.apply("Omar Reed")));
    assertRefused(add(continuing.apply("Una Vale")), "is already a case");
  }

  @Test
  void lists_its_returns_as_collected_outside_and_takes_no_request_for_them() {
    CaseView added = done(add(command("Rae Holt", NOTIFIED)));
    assertThat(casework.home().view(UNIT).orElseThrow().reviews().toString())
        .contains(added.reference(), "returnsOutside=true");
    ReturnRequestCommand request = requestReturns("agency-facts", Set.of("police-force"));
    assertRefused(
        casework.returnRequests().execute(UNIT, added.reference(), request, NOW),
        "collected outside Candour");
  }

  @Test
  void can_have_a_meeting_from_before_the_first_policy() {
    OnDate day = new OnDate(LocalDate.of(2026, 9, 15));
    CommandOptions options = NOW.reportedAt(day);
    assertThat(
            done(casework
                    .meetings()
                    .call(UNIT, "safeguarding-partners", day, MeetingMode.IN_ROOM, options))
                .status()
                .startsAt())
        .isEqualTo(day);
  }

  @Test
  void is_for_the_business_unit_only() {
    AddReviewUnderWay command = command("Not Mine");
    assertThat(casework.underWay().preview(office.user(STAFF), command)).isEmpty();
    assertRefused(
        casework.underWay().add(office.user(STAFF), command, NOW), "Only the business unit");
  }

  @Test
  void invites_its_reviewer_only_when_asked_and_only_once() {
    CaseView added = done(add(command("Ivy Lane", DECIDED, APPOINTED)));
    assertThat(added.assessment().findings()).as("a blank earlier step is only a task").isEmpty();
    assertThat(UninvitedReviewer.of(review(added), added.history()))
        .contains(new UninvitedReviewer("Stuart Eze"));
    assertThat(added.tasks())
        .filteredOn(shown -> shown.own() && shown.task().name().equals("Invite the reviewer"))
        .map(shown -> new TaskLinks(added).url(shown.task()))
        .singleElement()
        .asString()
        .endsWith("/reviewer");
    assertRefused(invite(added, "stuart"), "email address");
    assertThat(done(invite(added, "stuart@example.org")).link()).isPresent();
    assertRefused(invite(added, "other@example.org"), "no reviewer waiting");
  }

  @Test
  void can_have_its_reviewers_name_erased() {
    CaseView added = done(add(command("Eli Stone", DECIDED, APPOINTED)));
    long entry = status(added, APPOINTED.step()).sequence().orElseThrow();
    CaseView erased = execute(added, erasure(entry, PastStep.APPOINTEE));
    assertThat(erased.history().toString()).doesNotContain("Stuart Eze");
    assertThat(status(erased, APPOINTED.step()).doneOutside()).isTrue();
  }

  @Test
  void is_covered_by_the_policy_in_force_when_the_first_case_was_recorded() {
    PolicyEditingFixture opened = PolicyEditingFixture.begun(own, "southshire");
    int adopted = opened.approved(opened.renamed(), LocalDate.of(2026, 12, 22)).version();
    PolicyEditingFixture live = opened.later(1);
    ReviewStatus first = referredOn15December(live);
    assertThat(first.version()).isEqualTo(adopted);
    assertThat(FirstLimit.of(first).orElseThrow().due()).isEqualTo("2027-01-08");
    live.approved(live.renamed(), LocalDate.of(2026, 12, 23));
    assertThat(referredOn15December(live.later(1)).version()).isEqualTo(adopted);
  }

  private static ReviewStatus referredOn15December(PolicyEditingFixture at) {
    return review(
        done(
            at.casework()
                .cases()
                .refer(
                    at.user(ANN),
                    referral("Early Bird"),
                    NOW.reportedAt(new OnDate(LocalDate.of(2026, 12, 15))))));
  }

  private static Outcome<CommissionView> invite(CaseView view, String address) {
    return casework
        .commissions()
        .execute(
            UNIT,
            view.reference(),
            new CommissionCommand.InviteReviewer(REVIEW, "Stuart Eze", address, true),
            NOW);
  }

  private static BoardOverview overview() {
    return casework.boardOverview().view(UNIT, Optional.empty()).orElseThrow();
  }

  private static int count(Measure measure) {
    return overview().totals().stream()
        .filter(total -> total.measure() == measure)
        .mapToInt(Total::count)
        .sum();
  }

  private static int emails() {
    return own.store()
        .inTransaction(
            tx -> tx.repository(OutboxRepository.class).since(office.partnership(), Instant.EPOCH))
        .size();
  }

  private static PastStep step(String id, String day, String outcome) {
    return new PastStep(
        id,
        false,
        LocalDate.parse(day),
        Optional.of(outcome).filter(given -> !given.isEmpty()),
        Map.of());
  }

  private static ReferralCommand.Refer referral(String name) {
    return new ReferralCommand.Refer(
        "rapid-review",
        "council",
        Map.of("person-name", words(name), "incident-on", date(LocalDate.of(2026, 8, 24))),
        Map.of());
  }

  private static AddReviewUnderWay command(String name, PastStep... steps) {
    return new AddReviewUnderWay(
        referral(name),
        LocalDate.of(2026, 8, 26),
        List.of(steps),
        List.of("Agency returns"),
        Optional.empty());
  }

  private static Outcome<CaseView> add(AddReviewUnderWay command) {
    return casework.underWay().add(UNIT, command, NOW);
  }

  private static CaseView execute(CaseView view, CaseCommand command) {
    return office.onCase(UNIT, view.reference(), command);
  }

  private static String refusalOf(PastStep... steps) {
    return refusal(add(command("Never Added", steps)));
  }

  private static ReviewStatus review(CaseView view) {
    return view.assessment().reviews().get(0);
  }

  private static StepStatus status(CaseView view, String step) {
    return review(view).step(step).orElseThrow();
  }
}
