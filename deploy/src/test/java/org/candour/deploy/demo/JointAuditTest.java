package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DemoScriptRunner.requireSuccess;
import static org.candour.deploy.demo.JointAuditFixture.ALL;
import static org.candour.deploy.demo.JointAuditFixture.IMRAN;
import static org.candour.deploy.demo.JointAuditFixture.NOW;
import static org.candour.deploy.demo.JointAuditFixture.manager;
import static org.candour.deploy.demo.JointAuditFixture.references;
import static org.candour.deploy.demo.JointAuditFixture.scrutineer;
import static org.candour.deploy.fixture.Commands.because;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointAuditService;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.Verdicts;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.people.admin.TenantAdminService;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.benchmark.StatementMeter;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.persistence.jpa.JdbcUrl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three partnerships have each taken no further action five times. A fourth has only imports. */
@Tag("database")
@DisplayName("A joint audit")
class JointAuditTest {
  private static final Optional<String> NO_ACTION = Optional.of("no-further-action");
  private static final String[] THREE = {"aldermere", "aldwick", "calderbury"};
  private static final String CONCLUSIONS = "Most decisions were sound.";

  private static DemoFixture original;

  private JointAuditFixture fixture;

  @BeforeAll
  static void seed() {
    original = DemoFixture.withPeople();
    JointAuditFixture seeding = new JointAuditFixture(original);
    seeding.open("aldermere", "Aldermere Safeguarding Partnership", children("Thackeray"));
    seeding.open("aldwick", "Aldwick Safeguarding Partnership", children("Pemberton"));
    seeding.open("calderbury", "Calderbury Safeguarding Partnership", children("Okonedo"));
    seeding.open("dunmarsh", "Dunmarsh Safeguarding Partnership", List.of());
    TenantUser manager = manager("dunmarsh");
    var history = DemoDataFiles.read("history");
    var own = DemoDataFiles.itemsOf(new PartnershipId("carrowby"), history.path("partnerships"));
    new DemoHistoryTables(
            history,
            own.iterator().next(),
            original.caller(manager).framework(),
            original.clock.today(),
            original.clock.today())
        .files()
        .forEach(
            (contents, file) ->
                requireSuccess(
                    original
                        .casework
                        .history()
                        .importer(manager, contents)
                        .orElseThrow()
                        .confirm(file, ImportChoices.NONE)));
  }

  private static List<String> children(String surname) {
    return Stream.of("Edie", "Milo", "Orla", "Rufus", "Jude")
        .map(name -> name + " " + surname)
        .toList();
  }

  @AfterAll
  static void closeOriginal() {
    original.close();
  }

  @BeforeEach
  void copy() {
    fixture =
        new JointAuditFixture(original.copy("aldermere", "aldwick", "calderbury", "dunmarsh"));
  }

  @AfterEach
  void stop() {
    fixture.demo().close();
  }

  private JointAuditView drawAll(int size) {
    return requireSuccess(fixture.draw(fixture.choice(NO_ACTION), size, THREE)).audit();
  }

  private static String refusal(Outcome<?> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    return ((Outcome.Refused<?>) outcome).reasons().get(0).message();
  }

  private List<ScrutinyAuditView> auditsIn(String partnership) {
    return fixture
        .demo()
        .casework
        .scrutinyWorkspaces()
        .workspace(scrutineer(partnership))
        .orElseThrow()
        .audits();
  }

  @Test
  void draws_once_from_the_figure_and_opens_nothing_where_every_review_was_imported() {
    String conflicted = fixture.demo().caseOf(manager("aldwick"), "Milo Pemberton");
    fixture.demo().declareConflict(manager("aldwick"), conflicted, IMRAN);
    JointAuditChoice choice = fixture.choice(NO_ACTION);
    assertThat(choice.partnerships().stream().map(JointAuditChoice.Candidate::eligibility))
        .satisfiesExactly(
            text -> assertThat(text).isEqualTo("5 cases"),
            text ->
                assertThat(text).isEqualTo("4 cases. The other 1 is closed to you or was erased"),
            text -> assertThat(text).isEqualTo("5 cases"),
            text -> assertThat(text).matches("None\\. All \\d+ were imported"));
    assertThat(choice.suggestedSize()).isEqualTo(5);
    assertThat(fixture.choice(Optional.empty()).partnerships())
        .noneMatch(JointAuditChoice.Candidate::canChoose);
    assertThat(fixture.joint().choice(IMRAN, ALL, Optional.of("invented"))).isEmpty();
    assertThat(refusal(fixture.draw(choice, 5, "dunmarsh"))).contains("Dunmarsh", "imported");
    assertThat(refusal(fixture.draw(choice, 0, "aldwick"))).contains("between 1 and 50");
    var blind = new JointDraw(choice.id(), ALL, NO_ACTION, Map.of("aldwick", ""), 5, true);
    assertThat(refusal(fixture.joint().draw(IMRAN, blind, NOW))).contains("cannot be blind");

    JointResult first = requireSuccess(fixture.draw(choice, 5, "aldermere", "aldwick", "dunmarsh"));
    JointResult again = requireSuccess(fixture.draw(choice, 5, "aldermere", "aldwick", "dunmarsh"));

    assertThat(first.failed())
        .extracting(JointResult.Failure::partnership)
        .containsExactly("dunmarsh");
    assertThat(auditsIn("dunmarsh")).isEmpty();
    assertThat(auditsIn("aldwick")).hasSize(1);
    JointAuditView.Part part = again.audit().part("aldwick").orElseThrow();
    assertThat(part.work().sample()).isEqualTo(first.audit().parts().get(1).work().sample());
    assertThat(references(part)).hasSize(4).doesNotContain(conflicted);
    assertThat(fixture.report(part).document().toString())
        .contains(
            "4 of the 4 eligible cases, chosen at random. The figure had 5 decisions, of which 1"
                + " was not eligible.",
            "It asks the ");
    assertThat(fixture.report(first.audit().parts().get(0)).document().toString())
        .contains("The figure had 5 decisions. ");
    assertThat(part.work().sample().seed())
        .isNotEqualTo(first.audit().parts().get(0).work().sample().seed());
    assertThat(fixture.choice(NO_ACTION).partnerships().get(1).eligibility())
        .contains("must be submitted first");
    assertThat(fixture.joint().view(manager("aldwick").person(), choice.id())).isEmpty();
  }

  @Test
  void has_its_own_title_in_the_annual_report_once_it_is_submitted() {
    JointAuditView audit =
        requireSuccess(fixture.draw(fixture.choice(NO_ACTION), 1, THREE)).audit();
    audit.parts().forEach(part -> fixture.complete(part, "agree"));
    requireSuccess(fixture.conclude(audit.id(), CONCLUSIONS));
    assertThat(auditsInAnnualReport()).containsExactly("Audit of decisions");

    requireSuccess(fixture.submit(audit.id()));

    assertThat(auditsInAnnualReport()).containsExactly("Audit of “No further action”");
  }

  private List<String> auditsInAnnualReport() {
    return fixture
        .demo()
        .casework
        .periodReports()
        .view(manager("aldwick"), new ReportKey("partners-yearly-report", "2026-04"))
        .flatMap(report -> report.table("scrutiny-themes--audits"))
        .orElseThrow()
        .rows()
        .stream()
        .map(cells -> cells.get(0))
        .toList();
  }

  @Test
  void repeats_the_draw_from_the_figure_as_it_stood() {
    TenantUser user = scrutineer("aldermere");
    drawAll(2);
    fixture.decide("aldermere", "Nell Thackeray");

    long sequence =
        fixture.demo().casework.scrutiny().samples(user).orElseThrow().get(0).sequence();
    assertThat(fixture.demo().casework.scrutiny().sample(user, sequence).orElseThrow().repeated())
        .contains(new SampleView.Repeated(true, 5, 0, 0));
  }

  @Test
  @Tag("long")
  void reads_no_more_rows_as_the_history_grows() {
    String id = drawAll(2).id();
    long before = rowsToView(id);
    children("Venning").forEach(child -> fixture.decide("aldermere", child));

    assertThat(rowsToView(id)).isPositive().isLessThanOrEqualTo(before);
  }

  private long rowsToView(String id) {
    DatabaseLogin login = fixture.demo().installation.database().runtime();
    String url = JdbcUrl.withVariable(login.url(), "optimizer_scan_setup_cost", "100000");
    try (CloseableStore store =
        StandaloneStoreFactory.open(
            StatementMeter.install(url), login.user(), login.password(), 1)) {
      DemoFixture demo = fixture.demo();
      JointAuditService audits =
          new Casework(
                  store,
                  new ReferenceDataCache(InstallationFixture.TEXTS),
                  demo.clock,
                  DemoFixture.STORAGE)
              .jointAudits();
      assertThat(audits.view(IMRAN, id)).isPresent();
      return StatementMeter.during(() -> assertThat(audits.view(IMRAN, id)).isPresent()).stream()
          .mapToLong(StatementMeter.Sent::rows)
          .sum();
    }
  }

  @Test
  void keeps_the_names_and_cases_of_one_partnership_out_of_the_others() {
    JointAuditView audit = drawAll(5);
    JointAuditView.Part aldermere = audit.parts().get(0);
    String shared = references(aldermere).get(0);
    assertThat(references(audit.parts().get(1))).contains(shared);

    for (String words :
        List.of("Pemberton", "Calderbury", references(audit.parts().get(2)).get(0))) {
      String text = "It was as in " + words + ".";
      assertThat(refusal(fixture.saveWorksheet(aldermere, 1, "agree", text))).contains(words);
      assertThat(refusal(fixture.conclude(audit.id(), text))).contains(words);
      var draft = new ScrutinyAuditCommand.SaveScrutinyReport("", "", List.of(text), 0, false);
      assertThat(refusal(fixture.execute(aldermere, draft))).contains(words);
    }
    assertThat(refusal(fixture.conclude(audit.id(), "Aldermere was best."))).contains("Aldermere");
    requireSuccess(
        fixture.saveWorksheet(aldermere, 1, "agree", "Aldermere heard Edie in " + shared));

    assertThat(fixture.view(audit.id()).parts())
        .extracting(part -> part.verdicts().total())
        .containsExactly(1, 0, 0);
  }

  @Test
  void keeps_out_the_cases_of_a_partnership_that_is_not_in_the_audit() {
    JointAuditView audit =
        requireSuccess(fixture.draw(fixture.choice(NO_ACTION), 5, "aldermere", "aldwick")).audit();
    JointAuditView.Part aldermere = audit.parts().get(0);
    String reference =
        fixture
            .demo()
            .read(
                manager("calderbury"),
                request ->
                    request.data().cases().allIdentifiers().keySet().iterator().next().reference());

    for (String words : List.of("Milo Okonedo", "Milo James Okonedo", reference)) {
      String text = "It was like " + words + ".";
      assertThat(refusal(fixture.saveWorksheet(aldermere, 1, "agree", text))).contains(words);
      assertThat(refusal(fixture.conclude(audit.id(), text))).contains(words);
    }
    requireSuccess(
        fixture.saveWorksheet(aldermere, 1, "agree", "Dr Okonedo moved here from Calderbury."));
  }

  @Test
  void submits_in_two_of_three_and_then_retries_only_the_third() throws Exception {
    JointAuditView audit = drawAll(5);
    String id = audit.id();
    fixture.complete(audit.parts().get(0), "agree");
    fixture.complete(audit.parts().get(1), "partly");
    assertThat(refusal(fixture.submit(id))).contains("Calderbury", "5 worksheets left");
    JointAuditView.Part third = audit.parts().get(2);
    fixture.complete(third, "agree");
    requireSuccess(fixture.saveWorksheet(third, 1, "agree", "Edie Okonedo was not seen."));
    assertThat(refusal(fixture.submit(id))).contains("Save your conclusions");
    long unsaved = fixture.view(id).revision();
    requireSuccess(fixture.conclude(id, CONCLUSIONS));
    long saved = fixture.view(id).revision();
    assertThat(
            requireSuccess(fixture.joint().saveConclusions(IMRAN, id, CONCLUSIONS, unsaved, NOW))
                .audit()
                .revision())
        .isEqualTo(saved);
    assertThat(refusal(fixture.joint().saveConclusions(IMRAN, id, "Other.", unsaved, NOW)))
        .contains("has changed");

    JointResult partly = requireSuccess(fixture.submit(id));

    assertThat(partly.done()).hasSize(2);
    assertThat(partly.reasons().get(0).message()).startsWith("Calderbury").contains("Okonedo");
    TenantUser unit = manager("aldermere");
    int entries =
        fixture.demo().view(unit, audit.parts().get(0).audit().reference()).history().size();

    requireSuccess(fixture.saveWorksheet(third, 1, "partly", JointAuditFixture.canary(third)));
    assertThat(requireSuccess(fixture.submit(id)).isComplete()).isTrue();
    assertThat(requireSuccess(fixture.submit(id)).done()).hasSize(3);

    assertThat(fixture.demo().view(unit, audit.parts().get(0).audit().reference()).history())
        .hasSize(entries);
    assertThat(
            audit.parts().stream().map(part -> fixture.report(part).otherVerdicts().orElseThrow()))
        .containsExactly(new Verdicts(5, 5, 0), new Verdicts(10, 0, 0), new Verdicts(5, 5, 0));
    assertThat(fixture.report(third).ownVerdicts()).contains(new Verdicts(4, 1, 0));
    assertThat(audit.parts())
        .allMatch(part -> fixture.report(part).conclusions().asPlain().equals(CONCLUSIONS));
    fixture.assertNothingCrossed(fixture.view(id));
  }

  @Test
  void leaves_out_a_lost_case_and_gives_no_total_for_too_few_or_to_a_part_submitted_alone() {
    JointAuditView audit = drawAll(5);
    audit.parts().forEach(part -> fixture.complete(part, "agree"));
    requireSuccess(fixture.conclude(audit.id(), CONCLUSIONS));
    JointAuditView.Part alone = fixture.view(audit.id()).parts().get(2);
    requireSuccess(
        fixture.execute(
            alone, new ScrutinyAuditCommand.SubmitScrutinyReport(alone.work().revision())));
    List<String> cases = references(audit.parts().get(1));
    TenantUser unit = manager("aldwick");
    fixture.demo().declareConflict(unit, cases.get(0), IMRAN);
    fixture
        .demo()
        .onCase(
            unit,
            cases.get(1),
            new ReviewCommand.VoidCase(Optional.empty(), "Sent twice."),
            because("It was decided in another case."));
    fixture.demo().waitDays(40);
    requireSuccess(
        fixture
            .demo()
            .casework
            .retention()
            .execute(
                unit,
                new RetainedRecordId.Case(cases.get(1)),
                new RetentionCommand.EraseRecord(),
                NOW));

    JointAuditView after = requireSuccess(fixture.submit(audit.id())).audit();

    assertThat(after.total()).isEqualTo(13);
    assertThat(references(after.parts().get(1))).isEqualTo(cases.subList(2, 5));
    assertThat(after.parts().stream().map(part -> fixture.report(part).otherVerdicts()))
        .containsExactly(Optional.empty(), Optional.of(new Verdicts(10, 0, 0)), Optional.empty());
    assertThat(fixture.report(after.parts().get(1)).document().toString()).contains("2 left out");
  }

  @Test
  void loses_a_part_when_the_appointment_ends_or_the_partnership_closes() {
    JointAuditView audit = drawAll(5);
    audit.parts().forEach(part -> fixture.complete(part, "agree"));
    requireSuccess(fixture.conclude(audit.id(), CONCLUSIONS));
    long seen = fixture.view(audit.id()).revision();
    TenantUser unit = manager("aldwick");
    String appointment =
        fixture
            .demo()
            .read(unit, request -> PartnershipJournal.of(request).journal().entries())
            .stream()
            .flatMap(
                entry ->
                    entry.event() instanceof AppointmentEvent.Appointed made
                            && made.person().equals(IMRAN)
                        ? Stream.of(made.appointment())
                        : Stream.empty())
            .findFirst()
            .orElseThrow();
    fixture
        .demo()
        .onPeople(
            unit,
            new AppointmentCommand.EndAppointment(
                appointment,
                Optional.empty(),
                AppointmentEvent.AppointmentEnded.Because.LEFT,
                Optional.empty()));

    assertThat(refusal(fixture.joint().submit(IMRAN, audit.id(), seen, NOW)))
        .contains("a partnership has left");
    JointAuditView after = requireSuccess(fixture.submit(audit.id())).audit();

    assertThat(after.missing().orElseThrow()).contains("2 of the 3");
    assertThat(after.verdicts().total()).isEqualTo(10);
    assertThat(after.parts()).allMatch(part -> fixture.report(part).otherVerdicts().isEmpty());
    assertThat(
            fixture
                .audits()
                .view(unit, audit.parts().get(1).audit().reference())
                .orElseThrow()
                .abandoned())
        .isTrue();

    DemoFixture demo = fixture.demo();
    requireSuccess(
        new TenantAdminService(
                new PersonId("operator"), demo.store, InstallationFixture.TEXTS, demo.clock)
            .close(new PartnershipId("calderbury"), true));
    assertThat(fixture.view(audit.id()).parts())
        .extracting(JointAuditView.Part::partnership)
        .containsExactly("aldermere");
  }
}
