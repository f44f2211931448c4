package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DemoScriptRunner.requireSuccess;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView.CaseState;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.assurance.scrutiny.Section;
import org.candour.application.assurance.scrutiny.Worksheet;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.ScrutinyAuditCommand.BeginScrutinyAudit;
import org.candour.application.common.command.ScrutinyAuditCommand.LeaveOutCase;
import org.candour.application.common.command.ScrutinyAuditCommand.RecordOwnDecision;
import org.candour.application.common.command.ScrutinyAuditCommand.RemoveDiaryEntry;
import org.candour.application.common.command.ScrutinyAuditCommand.SaveDiaryEntry;
import org.candour.application.common.command.ScrutinyAuditCommand.SaveScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand.SaveWorksheet;
import org.candour.application.common.command.ScrutinyAuditCommand.SubmitScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand.TakeScrutinySample;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.figures.Measure;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ScrutinyAuditEvent.DiaryKind;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.scrutiny.AuditedDecision;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.web.assurance.scrutiny.WorksheetPage;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has its own copy of the demo's cases and audits. */
@Tag("database")
@DisplayName("A scrutineer's audit")
class ScrutinyAuditTest {

  private static final LocalDate TODAY = LondonTime.dayOf(DemoFixture.START);
  private static final SamplingFrame RECENT =
      new SamplingFrame(TODAY.minusYears(3), TODAY, Optional.empty());
  private static final TenantUser IMRAN = user("mk-together", "imran-qureshi");
  private static final TenantUser GRACE = user("mk-together", "grace-adeyemi");
  private static final TenantUser IMRAN_IN_KENT = user("kent", "imran-qureshi");
  private static final TenantUser DIANE = user("kent", "diane-whitlock");

  private static DemoFixture original;

  private DemoFixture demo;
  private Casework casework;
  private AttachmentService attachments;
  private ScrutinyAuditService audits;

  @BeforeAll
  static void seed() throws Exception {
    original = DemoFixture.copyOfAll();
    Casework services = original.casework;
    DemoUser.partnerships(DemoUser.everyone())
        .forEach(
            new DemoScrutiny(
                    services.scrutinyAudits(),
                    services.scrutinyWorkspaces(),
                    services.cases(),
                    services.partnerships(),
                    new ImmediateTimeline(services::now))
                ::seed);
  }

  @AfterAll
  static void closeOriginal() {
    original.close();
  }

  private void copy(String... partnerships) throws Exception {
    demo = original.copy(partnerships);
    casework = demo.casework;
    attachments = demo.attachments;
    audits = casework.scrutinyAudits();
  }

  @AfterEach
  void stop() {
    demo.close();
  }

  private static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }

  private String begin(TenantUser user, String type) {
    return requireSuccess(audits.begin(user, new BeginScrutinyAudit(type), CommandOptions.now()))
        .reference();
  }

  private Outcome<ScrutinyAuditView> attempt(
      TenantUser user, String audit, ScrutinyAuditCommand command) {
    return audits.execute(user, audit, command, CommandOptions.now());
  }

  private ScrutinyAuditView.Work work(TenantUser user, String audit, ScrutinyAuditCommand command) {
    return requireSuccess(attempt(user, audit, command)).work().orElseThrow();
  }

  private static String refusal(Outcome<?> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    return ((Outcome.Refused<?>) outcome).reasons().get(0).message();
  }

  private void complete(TenantUser user, String audit, int position) {
    Map<String, Value> answers = new HashMap<>();
    for (PathwayQuestion question :
        audits.worksheet(user, audit, position).orElseThrow().questions()) {
      answers.put(
          question.field().id(),
          switch (question.field().kind()) {
            case YES_NO -> new Value.YesNo(true);
            case CHOICE -> new Value.Choice("agree");
            default -> new Value.Text("Zanzibar");
          });
    }
    work(user, audit, new SaveWorksheet(position, answers));
  }

  private boolean isDue(TenantUser user, String duty) {
    return casework.duties().all(user).stream()
        .flatMap(view -> view.obligations(duty).stream())
        .anyMatch(
            obligation ->
                obligation.expected().open()
                    && obligation.expected().by().isBefore(TODAY.plusMonths(7))
                    && (!duty.equals("scrutineer-one-to-ones")
                        || obligation.expected().by().getMonthValue() == 6));
  }

  private Stream<String> history(TenantUser user, String reference) {
    return casework.cases().view(user, reference).orElseThrow().history().stream()
        .map(entry -> entry.event().toString());
  }

  private static List<String> references(ScrutinyAuditView.Work work) {
    return work.cases().stream().flatMap(sampled -> sampled.reference().stream()).toList();
  }

  private PartnershipFigures figures(TenantUser user) {
    return casework
        .comparisons()
        .compare(user, Comparison.Choice.of("rapid review"))
        .orElseThrow()
        .partnerships()
        .get(0);
  }

  @Test
  void runs_blind_from_the_sample_to_the_report() throws Exception {
    copy("mk-together");
    while_blind_the_case_is_closed_and_only_the_papers_are_shown();
    the_outcome_follows_the_scrutineers_own_decision_which_cannot_be_changed();
    a_conflict_leaves_a_case_out_and_the_submitted_report_says_so();
  }

  private void while_blind_the_case_is_closed_and_only_the_papers_are_shown() throws IOException {
    String audit = begin(IMRAN, "thematic-scrutiny");
    long decided = figures(IMRAN).count(Measure.DECISIONS);
    ScrutinyAuditView.Work work = work(IMRAN, audit, new TakeScrutinySample(RECENT, 50, "1", true));

    assertThat(work.cases())
        .hasSizeGreaterThan(2)
        .allMatch(sampled -> sampled.state() == CaseState.BLIND);
    int files = 0;
    long rapid = 0;
    for (ScrutinyAuditView.Case sampled : work.cases()) {
      String reference = sampled.reference().orElseThrow();
      Worksheet sheet = audits.worksheet(IMRAN, audit, sampled.position()).orElseThrow();
      CaseView whole = casework.cases().view(GRACE, reference).orElseThrow();
      if (whole.assessment().reviews().stream()
          .anyMatch(review -> review.type().concept().equals("rapid review"))) {
        rapid++;
      }
      StepStatus decision =
          AuditedDecision.of(whole.assessment().reviews().get(0)).orElseThrow().status();
      List<String> reasons =
          whole.history().stream()
              .filter(entry -> entry.event() instanceof DecisionEvent)
              .flatMap(entry -> entry.event().answers().values().stream())
              .map(Value::displayText)
              .filter(text -> text.length() > 30)
              .toList();

      assertThat(sheet.findings()).isEmpty();
      assertThat(sheet.conduct()).isEmpty();
      assertThat(sheet.papers().toString())
          .contains("Referral from")
          .doesNotContain("text=" + decision.outcomeLabel().orElseThrow())
          .doesNotContain(reasons);
      assertThat(casework.cases().view(IMRAN, reference)).isEmpty();
      assertThat(casework.lists().find(IMRAN, reference, 1).rows()).isEmpty();
      assertThat(casework.actions().ofCase(IMRAN, reference)).isEmpty();
      for (FileView file :
          attachments.list(GRACE, new AttachmentTarget.InCase(reference)).orElseThrow().files()) {
        boolean paper = sheet.files().stream().anyMatch(shown -> shown.id().equals(file.id()));
        assertThat(attachments.open(IMRAN, new AttachmentTarget.InCase(reference), file.id()))
            .isEmpty();
        assertThat(
                audits.file(IMRAN, audit, sampled.position(), file.id(), attachments).isPresent())
            .isEqualTo(paper);
        assertThat(paper && file.sequence() > decision.sequence().orElseThrow()).isFalse();
        files += paper ? 1 : 0;
      }
    }
    assertThat(files).isPositive();
    BoardOverview overview = casework.boardOverview().view(IMRAN, Optional.empty()).orElseThrow();
    assertThat(overview.totals())
        .isNotEmpty()
        .noneMatch(total -> total.measure().revealsOutcome())
        .isSubsetOf(casework.boardOverview().view(GRACE, Optional.empty()).orElseThrow().totals());
    assertThat(
            casework.boardOverview().paper(IMRAN, Optional.empty(), true).orElseThrow().toString())
        .contains("Hidden during your blind audit")
        .doesNotContain("under way");
    assertThat(overview.exceptions()).isEmpty();
    assertThat(casework.boardOverview().today(IMRAN).orElseThrow().paper().toString())
        .contains(ExceptionCounts.HIDDEN_WHILE_BLIND)
        .doesNotContain("had an exception");
    assertThat(figures(IMRAN).exceptions()).isEmpty();
    assertThat(figures(GRACE).exceptions()).isPresent();
    assertThat(figures(IMRAN).outcomes()).isEmpty();
    assertThat(figures(IMRAN).text(Measure.REVIEWS_UNDER_WAY)).isEqualTo("Hidden");
    assertThat(figures(IMRAN).count(Measure.DECISIONS)).isEqualTo(decided);
    assertThat(figures(IMRAN).listed(Measure.DECISIONS)).hasSize((int) (decided - rapid));
    assertThat(
            audits
                .view(IMRAN, begin(IMRAN, "decision-audit"))
                .orElseThrow()
                .work()
                .orElseThrow()
                .assembledFindings())
        .as("what another audit found in the same cases")
        .isEmpty();
    assertThat(refusal(attempt(IMRAN, audit, new SaveWorksheet(1, Map.of()))))
        .contains("your own decision first");
  }

  private void the_outcome_follows_the_scrutineers_own_decision_which_cannot_be_changed() {
    String audit = begin(IMRAN, "thematic-scrutiny");
    String option = audits.worksheet(IMRAN, audit, 1).orElseThrow().options().get(0).id();
    assertThat(
            refusal(attempt(IMRAN, audit, new RecordOwnDecision(1, Optional.of("unknown"), "So."))))
        .startsWith("Select");
    assertThat(refusal(attempt(IMRAN, audit, new RecordOwnDecision(1, Optional.of(option), " "))))
        .contains("reasons");

    ScrutinyAuditView.Work work =
        work(IMRAN, audit, new RecordOwnDecision(1, Optional.of(option), "The criteria are met."));

    assertThat(audits.worksheet(IMRAN, audit, 1).orElseThrow().findings())
        .extracting(Section::heading)
        .contains("Your decision while blind", "Decision and reasons", "Quorum");
    assertThat(casework.cases().view(IMRAN, references(work).get(0))).isPresent();
    assertThat(
            refusal(attempt(IMRAN, audit, new RecordOwnDecision(1, Optional.of(option), "Again."))))
        .contains("already see");
    assertThat(refusal(attempt(IMRAN, audit, new TakeScrutinySample(RECENT, 2, "2", false))))
        .contains("chosen once");
  }

  private void a_conflict_leaves_a_case_out_and_the_submitted_report_says_so() {
    String audit = begin(IMRAN, "thematic-scrutiny");
    int size = audits.view(IMRAN, audit).orElseThrow().work().orElseThrow().cases().size();
    ScrutinyAuditView.Work work =
        work(IMRAN, audit, new LeaveOutCase(size, "I once supervised the social worker."));
    assertThat(work.cases().get(size - 1))
        .isEqualTo(
            new ScrutinyAuditView.Case(
                size, Optional.empty(), CaseState.LEFT_OUT, Optional.empty()));
    assertThat(audits.worksheet(IMRAN, audit, size)).isEmpty();

    complete(IMRAN, audit, 1);
    for (int position = 2; position < size; position++) {
      work(IMRAN, audit, new RecordOwnDecision(position, Optional.empty(), ""));
      complete(IMRAN, audit, position);
    }
    long revision =
        work(IMRAN, audit, new SaveScrutinyReport("", "Themes recur.", List.of(), 0, false))
            .revision();
    assertThat(isDue(GRACE, "scrutiny-exercise")).isTrue();
    work(IMRAN, audit, new SubmitScrutinyReport(revision));

    assertThat(isDue(GRACE, "scrutiny-exercise")).isFalse();
    assertThat(audits.report(GRACE, audit).orElseThrow().sections().toString())
        .contains("1 left out", "Same decision reached blind", "Themes recur.", "Zanzibar")
        .doesNotContain(references(work));
    assertThat(audits.report(GRACE, audit).orElseThrow().document().toString())
        .contains(
            "covered %d of %d cases in the sample, with 1 left out, because"
                .formatted(size - 1, size));
  }

  /**
   * Counts from the cases' own steps and the answers given here, once the undecided are overdue.
   */
  @Test
  @Tag("long")
  void prints_only_figures_that_match_a_recount() throws Exception {
    copy("mk-together");
    demo.advance(Duration.ofDays(104));
    String audit = begin(IMRAN, "thematic-scrutiny");
    SamplingFrame frame = new SamplingFrame(RECENT.from(), TODAY, Optional.of("rapid review"));
    List<String> drawn =
        references(work(IMRAN, audit, new TakeScrutinySample(frame, 50, "1", true)));
    int tookPart = 0;
    for (int position = 1; position <= 3; position++) {
      String reference = drawn.get(position - 1);
      tookPart += tookPart(reference) ? 1 : 0;
      String outcome = decision(firstReview(reference)).orElseThrow();
      boolean agrees = position == 1;
      Optional<String> own =
          audits.worksheet(IMRAN, audit, position).orElseThrow().options().stream()
              .map(option -> option.id())
              .filter(id -> id.equals(outcome) == agrees)
              .findFirst();
      work(IMRAN, audit, new RecordOwnDecision(position, own, "Invented."));
      work(
          IMRAN,
          audit,
          new SaveWorksheet(
              position,
              Map.of(
                  ScrutinyRules.VERDICT_ID,
                  new Value.Choice(List.of("agree", "partly", "disagree").get(position - 1)),
                  ScrutinyRules.REASONS_ID,
                  new Value.Text("Invented."),
                  "theme-seen-before",
                  new Value.YesNo(agrees),
                  "learning-acted-on",
                  new Value.YesNo(true))));
    }
    work(IMRAN, audit, new SaveScrutinyReport("", "", List.of("Ask housing."), 0, false));
    List<ReviewStatus> referred =
        casework.lists().cases(GRACE, "MK-", 1).rows().stream()
            .map(row -> firstReview(row.reference()))
            .filter(review -> review.type().concept().equals("rapid review"))
            .toList();
    long decided = referred.stream().filter(review -> decision(review).isPresent()).count();
    List<String> shares =
        referred.stream()
            .collect(
                Collectors.groupingBy(
                    review -> review.type().name(), TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(
                ofType ->
                    ofType.stream().filter(ScrutinyAuditTest::sentItsOutcomeInTime).count()
                        + " of "
                        + ofType.size())
            .toList();

    List<SectionedDocument.Section> report = audits.report(IMRAN, audit).orElseThrow().outline();

    assertThat(referred).hasSizeGreaterThan(drawn.size());
    assertThat(report.get(0).passages().stream().flatMap(PlainPassages::texts))
        .containsExactly(
            String.join(
                " ",
                "The auditor fully agreed with the decision in 1 of 3 cases, partly agreed in 1 and disagreed in 1.",
                "The sample was %d of the %d eligible cases, chosen at random. Imported reviews, and decisions that were not yet final, were not eligible."
                    .formatted(decided, decided),
                "The audit covered 3 of %d cases in the sample.".formatted(decided),
                "Without seeing the outcome, the auditor reached the same decision in 1 of 3 cases.",
                "Among all those referred in the period, whether sampled or not,",
                shares.get(0)
                    + " adult Rapid Review referrals were considered within 15 working days.",
                shares.get(1)
                    + " child Rapid Review referrals reached the national Panel within 15 working days of referral.",
                "The report makes 1 recommendation."));
    assertThat(((Passage.Table) report.get(2).passages().get(0)).rows())
        .containsExactly(
            List.of("Referrals received", "10 June 2023 to 10 June 2026"),
            List.of("Type of review", "Rapid review"),
            List.of("Cases in which the auditor had taken part", tookPart + " of 3"),
            List.of("Has an earlier review found the same theme?", "No: 2. Yes: 1"),
            List.of("Has the learning from this case been acted on?", "Yes: 3"),
            List.of(
                "Decision challenged in " + drawn.get(2),
                "The Local Case Review Panel must answer"));
    assertThat(casework.comparisons().timeliness(GRACE)).isEmpty();
    assertThat(casework.comparisons().timeliness(IMRAN).stream().map(share -> share.figure()))
        .as("on Home")
        .containsExactlyInAnyOrderElementsOf(shares);
  }

  private ReviewStatus firstReview(String reference) {
    return casework.cases().view(GRACE, reference).orElseThrow().assessment().reviews().get(0);
  }

  private boolean tookPart(String reference) {
    return firstReview(reference).step("scrutineer").orElseThrow().met().isPresent();
  }

  /** The panel's recommendation stands once the scrutineer has answered it. */
  private static Optional<String> decision(ReviewStatus review) {
    return review
        .step("scrutineer")
        .flatMap(StepStatus::met)
        .flatMap(answered -> review.step("recommendation"))
        .flatMap(StepStatus::outcome);
  }

  private static boolean sentItsOutcomeInTime(ReviewStatus review) {
    return review
        .step("national-panel-outcome")
        .or(() -> review.step("outcome-to-review-group"))
        .orElseThrow()
        .due()
        .stream()
        .anyMatch(due -> due.state() == StepDeadline.State.MET);
  }

  @Test
  void stays_private_until_it_is_submitted() throws Exception {
    copy("mk-together", "kent");
    no_one_else_reads_the_draft_and_only_submitting_meets_the_duty();
    submitting_needs_conclusions_and_lists_the_report_for_the_board();
  }

  private void no_one_else_reads_the_draft_and_only_submitting_meets_the_duty() {
    String audit = begin(IMRAN, "decision-audit");
    ScrutinyAuditView.Work work =
        work(IMRAN, audit, new SaveScrutinyReport("", "Quixotic.", List.of(), 0, false));

    assertThat(audits.view(IMRAN, audit).orElseThrow().status())
        .isEqualTo(work.completed() + " of " + work.total() + " cases audited");
    assertThat(work.completed()).isBetween(1L, work.total() - 1);
    assertThat(refusal(attempt(IMRAN, audit, new SubmitScrutinyReport(work.revision()))))
        .startsWith("You have completed");
    assertThat(
            refusal(
                attempt(IMRAN, audit, new SaveScrutinyReport("", "Stale.", List.of(), 0, false))))
        .contains("another window");
    Map.of("KE-2026-0001", "another partnership", "KE-2026-0999", "this partnership")
        .forEach(
            (cited, refused) -> {
              var citing =
                  new SaveScrutinyReport(
                      "", "As in " + cited + ".", List.of(), work.revision(), false);
              assertThat(refusal(attempt(IMRAN, audit, citing))).contains(cited, refused);
            });
    assertThat(
            refusal(
                attempt(
                    GRACE,
                    audit,
                    new SaveScrutinyReport("", "Mine.", List.of(), work.revision(), false))))
        .startsWith("Only");
    assertThat(
            refusal(
                casework
                    .cases()
                    .execute(
                        IMRAN,
                        audit,
                        new ProgressCommand.DoStep(
                            "review-1",
                            "audit-submitted",
                            Optional.empty(),
                            Optional.empty(),
                            Map.of()),
                        CommandOptions.now())))
        .contains("submits their report");
    assertThat(isDue(GRACE, "rapid-review-audit")).isTrue();

    assertThat(audits.report(GRACE, audit)).isEmpty();
    assertThat(audits.worksheet(GRACE, audit, 1)).isEmpty();
    assertThat(history(GRACE, audit)).noneMatch(entry -> entry.contains("Quixotic"));
    assertThat(history(GRACE, references(work).get(0)))
        .noneMatch(entry -> entry.contains("WorksheetSaved"));
    assertThat(casework.lists().find(GRACE, "routinely", 1).rows()).isEmpty();
  }

  private void submitting_needs_conclusions_and_lists_the_report_for_the_board() {
    String audit = begin(IMRAN, "decision-audit");
    ScrutinyAuditView.Work work = audits.view(IMRAN, audit).orElseThrow().work().orElseThrow();
    work.cases().stream()
        .filter(sampled -> sampled.state() == CaseState.NOT_STARTED)
        .forEach(sampled -> complete(IMRAN, audit, sampled.position()));
    long empty =
        work(IMRAN, audit, new SaveScrutinyReport("", " ", List.of(), work.revision(), false))
            .revision();
    assertThat(refusal(attempt(IMRAN, audit, new SubmitScrutinyReport(empty))))
        .contains("conclusions");

    String name =
        CaseSubject.of(
                casework
                    .cases()
                    .view(GRACE, references(work).get(0))
                    .orElseThrow()
                    .assessment()
                    .facts())
            .names()
            .get(0);
    long naming =
        work(
                IMRAN,
                audit,
                new SaveScrutinyReport("", name + " was missed.", List.of(), empty, false))
            .revision();
    assertThat(refusal(attempt(IMRAN, audit, new SubmitScrutinyReport(naming))))
        .contains("may identify", name);
    long revision =
        work(
                IMRAN,
                audit,
                new SaveScrutinyReport("", "Sound.", List.of("Ask housing.", " "), naming, false))
            .revision();
    work(IMRAN, audit, new SubmitScrutinyReport(revision));

    CaseView matter = casework.cases().view(GRACE, audit).orElseThrow();
    Step answer =
        matter.assessment().matter().orElseThrow().type().step("audit-answered").orElseThrow();
    assertThat(isDue(GRACE, "rapid-review-audit")).isFalse();
    assertThat(matter.meetings()).extracting(CaseView.MeetingLink::body).containsExactly("mktsp");
    assertThat(List.of("answered", "noted"))
        .allSatisfy(
            option ->
                assertThat(PlanRequirements.of(answer, option, matter.assessment().plan()))
                    .isNotEmpty());
    assertThat(history(GRACE, references(work).get(0)))
        .anyMatch(entry -> entry.contains("WorksheetFiled"));
    assertThat(
            refusal(
                casework
                    .cases()
                    .execute(
                        GRACE,
                        audit,
                        new CorrectionCommand.Correct(
                            matter.assessment().plan().recommendations().get(0).sequence(),
                            ActionPlanEvent.Recommended.TEXT,
                            new Value.Text("Nothing.")),
                        CommandOptions.now())))
        .contains("cannot be corrected");
    assertThat(
            refusal(
                attempt(
                    IMRAN,
                    audit,
                    new SaveScrutinyReport("", "Later.", List.of(), revision, false))))
        .contains("has been submitted");
  }

  @Test
  void keeps_a_diary_of_one_to_ones_and_observations() throws Exception {
    copy("mk-together");
    a_one_to_one_in_the_private_diary_meets_its_duty_once_it_has_happened();
    an_observation_is_attached_to_a_meeting();
  }

  private void a_one_to_one_in_the_private_diary_meets_its_duty_once_it_has_happened() {
    ScrutinyWorkspace before = casework.scrutinyWorkspaces().workspace(IMRAN).orElseThrow();
    ScrutinyWorkspace.DiaryEntry plan = before.diary().get(0);
    assertThat(plan.planned()).isTrue();
    assertThat(isDue(GRACE, "scrutineer-one-to-ones")).isTrue();

    requireSuccess(
        casework
            .scrutinyWorkspaces()
            .diary(
                IMRAN,
                new SaveDiaryEntry(
                    Optional.of(plan.place()),
                    DiaryKind.ONE_TO_ONE,
                    TODAY,
                    Optional.empty(),
                    "Director",
                    "Frank."),
                CommandOptions.now()));

    assertThat(isDue(GRACE, "scrutineer-one-to-ones")).isFalse();
    assertThat(casework.scrutinyWorkspaces().workspace(IMRAN).orElseThrow().diary())
        .hasSameSizeAs(before.diary());
    assertThat(casework.scrutinyWorkspaces().workspace(GRACE).orElseThrow().diary()).isEmpty();
    assertThat(history(GRACE, "DIARY-2026-0001")).noneMatch(entry -> entry.contains("Frank"));
    assertThat(
            refusal(
                casework
                    .scrutinyWorkspaces()
                    .diary(IMRAN, new RemoveDiaryEntry(plan.place()), CommandOptions.now())))
        .contains("no longer");
  }

  private void an_observation_is_attached_to_a_meeting() {
    ScrutinyWorkspace.Meeting meeting =
        casework.scrutinyWorkspaces().workspace(IMRAN).orElseThrow().meetings().get(0);

    ScrutinyWorkspace after =
        requireSuccess(
            casework
                .scrutinyWorkspaces()
                .diary(
                    IMRAN,
                    new SaveDiaryEntry(
                        Optional.empty(),
                        DiaryKind.OBSERVATION,
                        meeting.on(),
                        Optional.of(meeting.id()),
                        "",
                        "Well run."),
                    CommandOptions.now()));

    assertThat(after.diary())
        .anyMatch(
            entry ->
                entry.meeting().equals(Optional.of(meeting.id()))
                    && entry.subject().equals(meeting.name()));
    assertThat(
            refusal(
                casework
                    .scrutinyWorkspaces()
                    .diary(
                        IMRAN,
                        new SaveDiaryEntry(
                            Optional.empty(),
                            DiaryKind.OBSERVATION,
                            TODAY,
                            Optional.of("none/none"),
                            "",
                            ""),
                        CommandOptions.now())))
        .startsWith("Select a meeting");
  }

  @Test
  void is_followed_up_by_the_next_audit_and_the_board() throws Exception {
    copy("mk-together", "kent");
    the_next_audit_shows_the_boards_answers_and_the_sample_can_be_repeated();
    a_successor_takes_over_without_the_drafts_when_the_appointment_ends();
    answering_with_an_action_completes_the_task_and_the_action_stays_open();
  }

  private void the_next_audit_shows_the_boards_answers_and_the_sample_can_be_repeated() {
    ScrutinyAuditView next =
        audits.view(IMRAN_IN_KENT, begin(IMRAN_IN_KENT, "decision-audit")).orElseThrow();

    assertThat(next.previous())
        .extracting(ScrutinyAuditView.Recommendation::answer)
        .containsExactly(Optional.of("Action agreed"), Optional.of("Action agreed"));
    assertThat(next.previous().get(0).actions().get(0)).startsWith("Add an anonymised example");
    assertThat(
            audits
                .report(user("kent", "steven-barnes"), next.previous().get(0).audit())
                .orElseThrow()
                .document()
                .toString())
        .contains(
            "The auditor fully agreed with the decision in the only case. The sample was the only eligible case. Imported reviews, and decisions that were not yet final, were not eligible.",
            "Imported reviews, and cases that the auditor cannot read, are not eligible.");
    assertThat(audits.report(user("kent", "joanna-reeve"), next.previous().get(0).audit()))
        .isEmpty();
    long sample = casework.scrutiny().samples(DIANE).orElseThrow().get(0).sequence();
    assertThat(
            casework.scrutiny().sample(DIANE, sample).orElseThrow().repeated().orElseThrow().same())
        .isTrue();
  }

  private void a_successor_takes_over_without_the_drafts_when_the_appointment_ends() {
    String audit = begin(IMRAN_IN_KENT, "decision-audit");
    assertThat(audits.eligible(IMRAN_IN_KENT, audit, RECENT).orElseThrow().auditedBefore())
        .isEqualTo(1);
    assertThat(audits.eligible(DIANE, audit, RECENT)).isEmpty();
    work(IMRAN_IN_KENT, audit, new TakeScrutinySample(RECENT, 5, "1", true));
    String submitted = audits.view(IMRAN_IN_KENT, audit).orElseThrow().previous().get(0).audit();
    assertThat(audits.worksheet(IMRAN_IN_KENT, submitted, 1).orElseThrow().blind()).isFalse();
    work(IMRAN_IN_KENT, audit, new SaveScrutinyReport("", "Unfinished.", List.of(), 0, false));
    TenantUser successor = user("kent", "successor");
    String appointment =
        casework
            .scrutiny()
            .queries()
            .read(
                DIANE,
                request ->
                    PartnershipJournal.of(request).journal().entries().stream()
                        .flatMap(
                            entry ->
                                entry.event() instanceof AppointmentEvent.Appointed made
                                        && made.person().equals(IMRAN.person())
                                    ? Stream.of(made.appointment())
                                    : Stream.<String>empty())
                        .findFirst()
                        .orElseThrow())
            .orElseThrow();
    for (PeopleCommand command :
        List.<PeopleCommand>of(
            new PersonCommand.NamePerson(successor.person(), "Sam Ford"),
            new AppointmentCommand.Appoint(
                successor.person(),
                "county-council",
                new HoldsPost("partnership-scrutineer"),
                TODAY,
                Optional.empty(),
                Map.of()),
            new AppointmentCommand.EndAppointment(
                appointment,
                Optional.empty(),
                AppointmentEvent.AppointmentEnded.Because.LEFT,
                Optional.empty()))) {
      requireSuccess(casework.people().execute(DIANE, command, CommandOptions.now()));
    }

    assertThat(audits.view(IMRAN_IN_KENT, audit)).isEmpty();
    assertThat(casework.scrutinyWorkspaces().workspaces(IMRAN.person())).hasSize(1);
    assertThat(audits.view(DIANE, audit).orElseThrow().status())
        .contains("no longer holds the role");
    assertThat(begin(successor, "decision-audit")).isEqualTo(audit);
    assertThat(
            work(successor, audit, new TakeScrutinySample(RECENT, 5, "1", false))
                .conclusions()
                .source())
        .isEmpty();
    assertThat(history(successor, audit)).noneMatch(entry -> entry.contains("Unfinished"));
  }

  private void answering_with_an_action_completes_the_task_and_the_action_stays_open() {
    TenantUser chair = user("kent", "steven-barnes");
    String audit = "DAUD-2026-0001";

    CaseView answered =
        requireSuccess(
            casework
                .cases()
                .execute(
                    chair,
                    audit,
                    new DecisionCommand.Decide("review-1", "audit-answered", "answered", Map.of()),
                    CommandOptions.now()));

    assertThat(
            answered
                .assessment()
                .matter()
                .orElseThrow()
                .step("audit-answered")
                .orElseThrow()
                .isDone())
        .isTrue();
    assertThat(answered.assessment().plan().actions())
        .hasSize(2)
        .allMatch(action -> action.state().isOpen());
  }

  @Test
  void the_scrutineers_tasks_leave_out_those_of_their_agency() throws Exception {
    copy("mk-together", "kent");
    assertThat(casework.scrutinyWorkspaces().workspaces(IMRAN.person()))
        .flatExtracting(ScrutinyWorkspace::tasks)
        .extracting(ScrutinyWorkspace.Task::name)
        .isNotEmpty()
        .noneMatch(
            name -> name.startsWith("Send your agency") || name.equals("Submit the audit report"));
  }

  @Test
  void an_independent_chair_audits_only_what_they_read_and_can_report_on_an_empty_year()
      throws Exception {
    copy("dudley");
    TenantUser chair = user("dudley", "robert-okafor");
    String audit = begin(chair, "decision-audit");
    SamplingFrame empty =
        new SamplingFrame(LocalDate.of(2019, 1, 1), LocalDate.of(2019, 12, 31), Optional.empty());
    assertThat(work(chair, audit, new TakeScrutinySample(empty, 5, "1", false)).cases()).isEmpty();
    work(
        chair,
        audit,
        new SubmitScrutinyReport(
            work(
                    chair,
                    audit,
                    new SaveScrutinyReport(
                        "", "Why none?", List.of("Check the threshold."), 0, false))
                .revision()));
    assertThat(audits.paper(chair, audit).orElseThrow().passages().toString())
        .contains(
            "Purpose",
            "1 January 2019 to 31 December 2019",
            "There were no decided reviews to audit. " + SamplingFrame.NOT_AUDITABLE,
            "The report makes 1 recommendation.")
        .doesNotContain("Findings", "None.");
    assertThat(audits.paper(chair, audit).orElseThrow().title()).doesNotContain(audit);

    ScrutinyAuditView.Work work =
        work(chair, begin(chair, "decision-audit"), new TakeScrutinySample(RECENT, 50, "1", false));
    assertThat(references(work))
        .allMatch(reference -> casework.cases().view(chair, reference).isPresent());
    assertThat(casework.partnerships().caller(chair).orElseThrow().scrutineer()).isFalse();
    assertThat(casework.comparisons().compare(chair, Comparison.Choice.of(""))).isPresent();
    assertThat(casework.scrutinyWorkspaces().workspace(user("dudley", "marie-lennox"))).isEmpty();
    assertThat(
            refusal(
                audits.begin(
                    user("dudley", "angela-dunn"),
                    new BeginScrutinyAudit("decision-audit"),
                    CommandOptions.now())))
        .contains("Your role");
  }

  @ParameterizedTest
  @CsvSource({
    "mk-together, grace-adeyemi, mkcc, safeguarding-scrutineer, thematic-scrutiny, DIARY",
    "kent, diane-whitlock, county-council, partnership-scrutineer, decision-audit, DIARY",
    "dudley, angela-dunn, dudley-council, independent-scrutineer, scrutineer-audit, SDIARY",
    "stockport, ben-yardley, housing, independent-scrutineer, scrutineer-audit, SDIARY"
  })
  void every_partnership_can_appoint_a_scrutineer_who_audits_and_keeps_a_diary(
      String partnership, String manager, String agency, String post, String type, String diary)
      throws Exception {
    copy(partnership);
    TenantUser unit = user(partnership, manager);
    TenantUser scrutineer = user(partnership, "nadia-holt");
    if (type.equals("scrutineer-audit")) {
      assertThat(casework.lists().unassignedWork(unit).toString()).doesNotContain("crutineer");
      assertThat(casework.lists().work(unit, false, 1).toString()).doesNotContain("Scrutineer");
    }
    for (PeopleCommand command :
        List.of(
            new PersonCommand.NamePerson(scrutineer.person(), "Nadia Holt"),
            InitialAppointment.ofPost(scrutineer.person(), "Nadia Holt", agency, post)
                .toCommand(TODAY))) {
      requireSuccess(casework.people().execute(unit, command, CommandOptions.now()));
    }

    String audit = begin(scrutineer, type);
    ScrutinyAuditView.Work work =
        work(scrutineer, audit, new TakeScrutinySample(RECENT, 1, "1", false));
    complete(scrutineer, audit, work.cases().get(0).position());
    long revision =
        work(scrutineer, audit, new SaveScrutinyReport("Clear.", "Sound.", List.of(), 0, false))
            .revision();
    assertThat(
            requireSuccess(attempt(scrutineer, audit, new SubmitScrutinyReport(revision)))
                .submitted())
        .contains(TODAY);
    requireSuccess(
        casework
            .people()
            .execute(
                unit,
                new PersonCommand.NamePerson(scrutineer.person(), "Nadia Reed"),
                CommandOptions.now()));
    assertThat(audits.view(unit, audit).orElseThrow().author()).contains("Nadia Holt");

    SaveDiaryEntry entry =
        new SaveDiaryEntry(
            Optional.empty(), DiaryKind.ONE_TO_ONE, TODAY, Optional.empty(), "The chair", "");
    assertThat(
            requireSuccess(
                    casework.scrutinyWorkspaces().diary(scrutineer, entry, CommandOptions.now()))
                .diary())
        .hasSize(1);
    assertThat(casework.cases().view(scrutineer, diary + "-2026-0001")).isPresent();
  }

  @Test
  void a_worksheet_times_the_sending_and_gives_an_endorsing_chair_the_referral() throws Exception {
    copy("dudley");
    TenantUser unit = user("dudley", "angela-dunn");
    String tyler =
        casework.lists().cases(unit, "", 1).rows().stream()
            .filter(row -> row.toString().contains("Tyler"))
            .findFirst()
            .orElseThrow()
            .reference();
    requireSuccess(
        casework
            .cases()
            .execute(
                unit,
                tyler,
                new DecisionCommand.Endorse("review-1", "national-panel", "endorses", Map.of()),
                CommandOptions.now()));
    TenantUser chair = user("dudley", "robert-okafor");
    String audit = begin(chair, "decision-audit");
    List<String> sample =
        references(
            work(
                chair,
                audit,
                new TakeScrutinySample(
                    new SamplingFrame(TODAY.minusYears(3), TODAY, Optional.of("rapid review")),
                    1,
                    "1",
                    false)));
    CaseView view = casework.cases().view(chair, sample.get(0)).orElseThrow();
    Worksheet sheet = audits.worksheet(chair, audit, 1).orElseThrow();

    String page =
        RenderedPages.render(
            "scrutiny/worksheet.vm",
            Page.of(sheet.audit().caller(), MenuSection.SCRUTINY, "Worksheet"),
            WorksheetPage.of(sheet, FormView.empty()));
    assertThat(page)
        .containsSubsequence(
            ">Due<", ">Done<", "Send the report to the national Panel", "On time", ">Exceptions<");
    assertThat(sheet.papers().toString())
        .contains("Referral from")
        .doesNotContain(CaseReferral.WITHHELD);
    assertThat(ReferralSummary.of(view.assessment().reviews().get(0), view, "").get(0).text())
        .isNotBlank()
        .isNotEqualTo(CaseReferral.WITHHELD);
  }
}
