package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.store.PersonRow;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.work.home.ReviewTaskService.ReportDuty;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PdfChecker;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.reports.ReportStatus.State;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A review's report")
class ReportServiceTest {

  private static final String DRAFTED = "Referral: A fall.";

  private static ReportSection section(ReportView report, String id) {
    return report.section(id).orElseThrow();
  }

  private static List<List<String>> rows(ReportView report, String id) {
    return section(report, id).leadingTables().stream()
        .flatMap(table -> table.rows().stream())
        .toList();
  }

  private static List<Reason.Kind> refusal(Outcome<?> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    return ((Outcome.Refused<?>) outcome).reasons().stream().map(Reason::kind).toList();
  }

  private static List<ReportDuty> tasks(ReportFixture at, String person) {
    return List.copyOf(at.casework().reviewTasks().reportTasks(at.user(person)).values());
  }

  private static long sequenceOf(ReportFixture at, Class<?> kind) {
    return at.view("manager").caseView().history().stream()
        .filter(entry -> kind.isInstance(entry.event()))
        .findFirst()
        .orElseThrow()
        .sequence();
  }

  @Test
  void is_drafted_from_the_referral_the_decision_and_the_meeting(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.onCase("manager", Commands.addRelative("Sam Reed", "father"));
    at.check("manager");

    ReportView report = at.view("manager");

    assertThat(section(report, "facts").text()).isEqualTo(DRAFTED);
    assertThat(section(report, "decision").text()).contains("It was serious.");
    assertThat(rows(report, "details"))
        .contains(
            List.of("Our reference", at.decided().reference()),
            List.of("Date of the meeting", "19 January 2026"));
    assertThat(section(report, "decision").text()).startsWith("Reasons:");
    assertThat(rows(report, "family"))
        .contains(List.of("Sam Reed", "Father", "Not known", "Not known"));
    assertThat(rows(report, "deciders"))
        .extracting(row -> row.get(0))
        .containsExactly("director (chair)", "inspector", "nurse");
    assertThat(report.missingSections()).extracting(ReportSection::id).containsExactly("analysis");
  }

  private static void addRelative(ReportFixture at, String name, String relationship) {
    at.onCase("manager", Commands.addRelative(name, relationship));
  }

  @Test
  void has_a_genogram_of_the_family_as_signed_off_once_there_are_relatives(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    assertThat(section(at.view("manager"), "family").genogram()).isEmpty();
    addRelative(at, "Sam Reed", "father");
    assertThat(at.signOff().outdated()).isFalse();

    addRelative(at, "Jo Reed", "mother");

    assertThat(at.paper("manager").passages())
        .filteredOn(Passage.Picture.class::isInstance)
        .singleElement()
        .asString()
        .contains("Sam Reed")
        .doesNotContain("Jo Reed");
  }

  @Test
  @Tag("long")
  void and_the_minutes_of_its_decision_are_accessible_pdfs(TestStore db) throws IOException {
    ReportFixture at = ReportFixture.on(db);
    addRelative(at, "Sam Reed", "father");
    at.signOff();
    MinutesView minutes =
        at.casework()
            .minutes()
            .view(at.user("manager"), "panel", at.decided().meeting(), Optional.empty())
            .orElseThrow();

    for (GeneratedPaper paper : List.of(at.paper("manager"), MinutesPaper.of(minutes))) {
      ByteArrayOutputStream pdf = new ByteArrayOutputStream();
      new PdfPrinter().print(paper, pdf);
      assertThat(PdfChecker.findings(pdf.toByteArray())).as(paper.title()).isEmpty();
    }
  }

  @Test
  void is_emailed_to_the_chair_as_a_link_read_by_members_and_hidden_from_the_referrer(
      TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    db.giveAddress("director");
    at.submit();

    List<RenderedMail> mails = at.sendEmails();

    assertThat(mails).extracting(RenderedMail::person).containsOnly(new PersonId("director"));
    assertThat(mails.stream().flatMap(mail -> mail.items().stream()).map(Object::toString))
        .filteredOn(item -> item.contains("ready for you to sign off"))
        .singleElement()
        .asString()
        .contains(at.decided().reference(), REVIEW);
    assertThat(mails.toString()).doesNotContain("A fall.", "Nothing was shared.");

    assertThat(refusal(at.save("nurse", "facts", "Mine.", 0)))
        .containsExactly(Reason.Kind.AUTHORITY);
    assertThat(at.casework().reports().view(at.user("officer"), at.decided().reference(), REVIEW))
        .isEmpty();
    assertThat(at.save("officer", "facts", "Mine.", 0)).isInstanceOf(Outcome.NotFound.class);
    assertThat(
            at.casework()
                .cases()
                .view(at.user("officer"), at.decided().reference())
                .orElseThrow()
                .history())
        .noneMatch(entry -> entry.event() instanceof ReportEvent);
  }

  private static List<String> covered(ReportFixture at, String person) {
    return at.casework()
        .reports()
        .coveredQuestions(at.user(person), at.decided().reference(), REVIEW);
  }

  @Test
  void lists_the_agency_that_chaired_and_sets_apart_one_that_did_not_contribute(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.onCase("manager", new AgencyCommand.NameAgencies(REVIEW, Set.of("schools")));

    List<Passage.Table> tables = section(at.view("manager"), "agencies").leadingTables();

    assertThat(tables.get(0).rows())
        .contains(
            List.of("Northshire Council", "Chaired the meeting"),
            List.of("Northshire Police", "Made the referral. Sent a return. Attended the meeting"));
    assertThat(tables.get(1).rows())
        .singleElement()
        .satisfies(row -> assertThat(row).contains("Not received"));

    done(at.save("manager", "analysis", "Written.", 0));
    at.check("manager");
    at.append("manager", new ReportEvent.ReportSubmitted(REVIEW, new PersonId("director")));
    assertThat(rows(at.view("manager"), "agencies"))
        .as("as an earlier release submitted it")
        .anyMatch(row -> row.contains("No return received"));
    assertThat(section(at.view("director"), "agencies").text()).isEmpty();
    assertThat(at.view("director").outdated()).isFalse();
  }

  @Test
  void loses_no_edit_when_two_people_change_it_at_once(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    done(at.save("director", "analysis", "By the chair.", 0));
    done(at.save("manager", "facts", "First.", 0));

    Outcome<ReportView> stale = at.save("director", "facts", "Second.", 0);

    assertThat(stale).isInstanceOf(Outcome.Changed.class);
    ReportSection theirs = section(((Outcome.Changed<ReportView>) stale).current(), "facts");
    assertThat(theirs.text()).isEqualTo("First.");
    assertThat(
            section(
                    done(at.save("director", "facts", "First. Second.", theirs.revision())),
                    "facts")
                .text())
        .isEqualTo("First. Second.");

    assertThat(section(at.view("manager"), "analysis").text()).isEqualTo("By the chair.");
  }

  @Test
  void cannot_be_submitted_with_an_empty_section_or_to_anyone_but_the_chair(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.check("manager");
    assertThat(
            refusal(
                at.execute("manager", new ReportCommand.SubmitReport(REVIEW, Optional.empty()))))
        .containsExactly(Reason.Kind.INPUT);

    done(at.save("manager", "analysis", "Written.", 0));

    assertThat(
            refusal(
                at.execute(
                    "manager",
                    new ReportCommand.SubmitReport(REVIEW, Optional.of(new PersonId("nurse"))))))
        .containsExactly(Reason.Kind.INPUT);
  }

  @Test
  void an_empty_section_or_open_challenge_refuses_it(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    ReportCommand submit = new ReportCommand.SubmitReport(REVIEW, Optional.empty());
    at.check("manager");
    done(at.save("manager", "decision", "", 0));
    at.decided().at().holds("scrutineer", "council");
    at.onCase(
        "scrutineer",
        new ScrutinyCommand.NoteScrutiny(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE, "Why?", Optional.empty()));

    assertThat(((Outcome.Refused<?>) at.execute("manager", submit)).reasons())
        .flatMap(reason -> reason.field().stream().toList())
        .as("the decision has a table, but needs text")
        .containsExactly("analysis", "decision", "challenge");

    done(at.save("manager", "analysis", "Written.", 0));
    done(
        at.save(
            "manager", "decision", "Written.", section(at.view("manager"), "decision").revision()));
    assertThat(refusal(at.execute("manager", submit))).hasSize(1);
  }

  @Test
  void offers_sources_to_its_writers_and_includes_each_agencys_involvement(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    ReportView report = at.view("manager");

    assertThat(report.sources())
        .extracting(ReportSource::quotation)
        .contains("Northshire Police: Seen twice.");
    assertThat(report.sources())
        .filteredOn(source -> source.suits("facts"))
        .extracting(ReportSource::text)
        .containsExactly("A fall.");
    assertThat(at.view("nurse").sources()).isEmpty();
    assertThat(section(report, "agencies").text())
        .isEqualTo("Each agency’s involvement:\nNorthshire Police: Seen twice.");
  }

  @Test
  void is_redirected_with_a_reason_to_a_member_who_then_signs_it(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    PersonId nurse = new PersonId("nurse");
    at.submit();

    assertThat(refusal(at.execute("manager", new ReportCommand.RedirectReport(REVIEW, nurse, " "))))
        .containsExactly(Reason.Kind.INPUT);
    for (String outsider : List.of("manager", "officer")) {
      assertThat(
              refusal(
                  at.execute(
                      "manager",
                      new ReportCommand.RedirectReport(REVIEW, new PersonId(outsider), "Away."))))
          .containsExactly(Reason.Kind.INPUT);
    }
    ReportCommand redirect = new ReportCommand.RedirectReport(REVIEW, nurse, "The chair is away.");
    assertThat(refusal(at.execute("nurse", redirect))).containsExactly(Reason.Kind.AUTHORITY);
    done(at.execute("manager", redirect));

    assertThat(tasks(at, "director")).isEmpty();
    assertThat(tasks(at, "nurse")).containsExactly(ReportDuty.SIGN_OFF);
    ReportView amended = done(at.save("nurse", "facts", "Amended.", 0));
    assertThat(amended.redirectionReason()).contains("The chair is away.");
    assertThat(
            done(at.execute(
                    "nurse",
                    new ReportCommand.SignOffReport(REVIEW, amended.submission().orElseThrow())))
                .state())
        .isEqualTo(State.SIGNED_OFF);
    assertThat(at.view("manager").caseView().tasks())
        .filteredOn(shown -> shown.task().step().equals("notice"))
        .singleElement()
        .matches(shown -> shown.task().owner().isBusinessUnit());
  }

  @Test
  void goes_back_for_changes_and_cannot_be_signed_off_in_a_version_that_was_since_edited(
      TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    long submission = at.submit();
    assertThat(
            refusal(
                at.execute("director", new ReportCommand.ReturnReport(REVIEW, submission, " "))))
        .containsExactly(Reason.Kind.INPUT);

    done(at.execute("director", new ReportCommand.ReturnReport(REVIEW, submission, "Say more.")));

    assertThat(tasks(at, "manager")).containsExactly(ReportDuty.MAKE_CHANGES);
    assertThat(done(at.save("manager", "facts", "A bad fall.", 0)).requestedChanges())
        .contains("Say more.");
    long seen = at.submit();
    assertThat(tasks(at, "manager")).isEmpty();

    done(at.save("manager", "facts", "Changed.", section(at.view("manager"), "facts").revision()));
    assertThat(tasks(at, "director")).isEmpty();
    at.submit();
    assertThat(refusal(at.execute("director", new ReportCommand.SignOffReport(REVIEW, seen))))
        .containsExactly(Reason.Kind.INTEGRITY);
  }

  @Test
  void that_is_sent_twice_at_once_is_submitted_once(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    ReportCommand submit = new ReportCommand.SubmitReport(REVIEW, Optional.empty());
    long first = at.submit();

    assertThat(done(at.execute("manager", submit)).submission()).contains(first);
    assertThat(refusal(at.execute("nurse", submit))).containsExactly(Reason.Kind.AUTHORITY);

    addRelative(at, "Sam Reed", "father");
    assertThat(done(at.execute("manager", submit)).submission().orElseThrow()).isGreaterThan(first);
  }

  @Test
  void is_signed_off_by_the_chair_alone_and_stays_so_until_its_text_changes(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    db.giveAddress("director");
    ReportCommand signOff = new ReportCommand.SignOffReport(REVIEW, at.submit());

    assertThat(covered(at, "manager")).isEmpty();
    assertThat(section(at.view("director"), "family").gaps())
        .contains(
            SectionGap.advice(
                "The subject’s date of birth, sex, ethnicity and disability are missing"));
    assertThat(tasks(at, "director")).containsExactly(ReportDuty.SIGN_OFF);
    assertThat(refusal(at.execute("manager", signOff))).containsExactly(Reason.Kind.AUTHORITY);

    ReportView signed = done(at.execute("director", signOff));

    assertThat(signed.state()).isEqualTo(State.SIGNED_OFF);
    assertThat(signed.outdated()).isFalse();
    assertThat(tasks(at, "director")).isEmpty();
    assertThat(at.sendEmails().toString()).doesNotContain("sign off");
    GeneratedPaper paper = at.paper("nurse");
    assertThat(paper.style().orElseThrow().draft()).isEmpty();
    assertThat(paper.toString())
        .contains("director, Director of Children", "signed off this report on");
    assertThat(covered(at, "manager"))
        .as("the facts only repeat the referral")
        .containsExactly("has-analysis", "has-decision");
    assertThat(covered(at, "officer")).isEmpty();
    assertThat(done(at.save("manager", "facts", DRAFTED + "\r\n", 0)).state())
        .isEqualTo(State.SIGNED_OFF);

    ReportView edited = done(at.save("manager", "facts", "A push.", 0));

    assertThat(edited.state()).isEqualTo(State.DRAFT);
    assertThat(edited.status().signOffLapsed()).isTrue();
    assertThat(at.paper("manager").style().orElseThrow().draft())
        .isEqualTo("Draft: not signed off");
    assertThat(covered(at, "manager")).isEmpty();
  }

  @Test
  void draws_on_every_referral_that_has_something_to_say(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.decided().at().addReferral(at.decided().reference(), "A burn.");
    at.decided().at().addReferral(at.decided().reference(), "None.");

    ReportView report = at.view("manager");
    assertThat(section(report, "facts").text())
        .contains("Referral from Northshire Police: A fall.", "Referral from Larch House: A burn.")
        .doesNotContain("None");
    assertThat(report.sources()).extracting(ReportSource::text).contains("A fall.", "A burn.");
  }

  @Test
  void stays_as_signed_when_the_record_is_corrected(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();

    at.onCase(
        "manager",
        new CorrectionCommand.Correct(
            sequenceOf(at, ReviewEvent.ReviewOpened.class), "summary", new Value.Text("A push.")));

    ReportView report = at.view("manager");
    assertThat(section(report, "facts").text()).isEqualTo(DRAFTED);
    assertThat(report.outdated()).isTrue();
    at.submit();
    assertThat(section(at.view("manager"), "facts").text()).isEqualTo("Referral: A push.");
  }

  @Test
  void loses_erased_text_even_after_sign_off(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();

    at.onCase(
        "manager",
        new ErasureCommand.Erase(
            List.of(
                new ErasureCommand.Erase.Answer(
                    sequenceOf(at, ReviewEvent.ReviewOpened.class), "summary"),
                new ErasureCommand.Erase.Answer(
                    sequenceOf(at, ReportEvent.ReportSectionSaved.class),
                    ReportEvent.ReportSectionSaved.TEXT)),
            "Recorded in error."));

    assertThat(at.paper("manager").toString()).doesNotContain("A fall.", "Nothing was shared.");
  }

  @Test
  void rejects_an_unknown_or_overlong_section_and_can_have_one_emptied_or_drafted_again(
      TestStore db) {
    ReportFixture at = ReportFixture.on(db);

    assertThat(refusal(at.save("manager", "appendix", "Text.", 0)))
        .containsExactly(Reason.Kind.INPUT);
    assertThat(refusal(at.save("manager", "facts", "x".repeat(20_001), 0)))
        .containsExactly(Reason.Kind.INPUT);

    ReportSection emptied = section(done(at.save("manager", "facts", " ", 0)), "facts");
    assertThat(emptied.isMissing()).isTrue();

    ReportCommand redraft =
        new ReportCommand.SaveReportSection(
            REVIEW, "facts", Optional.empty(), emptied.revision(), Map.of(), false);
    assertThat(section(done(at.execute("manager", redraft)), "facts").text()).isEqualTo(DRAFTED);
  }

  private static ReportSection saveMarkdown(ReportFixture at, String text) {
    at.casework()
        .reports()
        .execute(
            at.user("manager"),
            at.decided().reference(),
            new ReportCommand.SaveReportSection(
                REVIEW, "analysis", Optional.of(text), 0, Map.of(), true),
            CommandOptions.now());
    return section(at.view("manager"), "analysis");
  }

  @Test
  void keeps_its_structure_when_a_released_client_sends_the_text_back(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    ReportSection saved = saveMarkdown(at, "## Training\nAgency\tYes\tNo\nHealth\t\t30");

    at.save("manager", "analysis", saved.text(), saved.revision());

    assertThat(saved.text()).isEqualTo("Training:\nAgency\tYes\tNo\nHealth\t\t30");
    assertThat(section(at.view("manager"), "analysis").printed().passages())
        .contains(
            new Passage.Subheading("Training"),
            new Passage.Table(
                "", List.of("Agency", "Yes", "No"), List.of(List.of("Health", "", "30"))));
  }

  @Test
  void loses_an_erased_name_inside_markup_and_keeps_its_columns(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    addRelative(at, "Sam Quill", "father");
    saveMarkdown(at, "First\tLast\tVisits\nSam\tQuill\t3\n**Qu**ill\t\t4");

    at.onCase(
        "manager",
        Commands.erase(
            sequenceOf(at, FamilyEvent.RelativeAdded.class), "name", "Recorded in error."));

    String gone = Value.Erased.MARKER;
    assertThat(section(at.view("manager"), "analysis").content().passages())
        .containsExactly(
            new Passage.Table(
                "",
                List.of("First", "Last", "Visits"),
                List.of(List.of(gone, gone, "3"), List.of("**" + gone, "", "4"))));
  }

  @Test
  void is_emailed_to_its_signer_each_time_and_never_to_their_cover(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    LocalDate until = LocalDate.of(2026, 2, 1);
    db.savePerson(
        new PersonRow(
            new PersonId("director"),
            "director",
            Optional.of("director@example.org"),
            Optional.empty(),
            Optional.of(new AwayPeriod(new PersonId("nurse"), until.minusMonths(1), until)),
            Optional.empty()));
    db.savePerson(new PersonRow(new PersonId("nurse"), "nurse", Optional.of("nurse@example.org")));
    done(at.execute("director", new ReportCommand.ReturnReport(REVIEW, at.submit(), "Say more.")));
    at.submit();
    String caseId =
        at.casework().cases().view(at.user("manager"), at.decided().reference()).orElseThrow().id();
    List<OutboxRow> rows =
        db.repository(OutboxRepository.class).about(db.here(), "yours", caseId, "report#" + REVIEW);
    assertThat(rows)
        .extracting(row -> row.person().value())
        .containsExactly("director", "director");
  }
}
