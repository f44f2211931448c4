package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportView;
import org.candour.deploy.RenderedPages;
import org.candour.document.write.pdf.DocxWriter;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormView;
import org.candour.web.reviews.reports.ReportEditorPage;
import org.candour.web.reviews.reports.ReportPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A report, as its recipient reads it")
class ReportWordingTest {
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final String ADDED = "The pathologist has since found two older fractures.";

  @AutoClose
  private static final DemoFixture demo = DemoFixture.withPeople("dudley", "mk-together");

  private static ReportView report(TenantUser unit, String reference) {
    return demo.casework.reports().view(unit, reference, REVIEW).orElseThrow();
  }

  private static GeneratedPaper paper(TenantUser unit, String reference) {
    return demo.casework.reports().paper(unit, reference, REVIEW).orElseThrow();
  }

  private static String text(List<Passage> passages) {
    return passages.stream().flatMap(PlainPassages::texts).collect(Collectors.joining("\n"));
  }

  /** Saves a section with some words after its text, and with answers to its questions. */
  private static void add(String reference, String id, String words, Map<String, String> answers) {
    ReportSection section = report(DUDLEY, reference).section(id).orElseThrow();
    String text = (section.boxes().text().asMarkdown() + words).strip();
    var save =
        new ReportCommand.SaveReportSection(
            REVIEW, id, Optional.of(text), section.revision(), answers, true);
    done(demo.casework.reports().execute(DUDLEY, reference, save, NOW));
  }

  /** A deputy and a member with no vote attended the meeting. */
  private static String decidedInDudley() {
    return demo.runUntil(
        DUDLEY.partnership(), "Tyler Okoro", line -> line.contains("outside_report"));
  }

  @Test
  void has_no_prompt_or_placeholder_and_says_whose_words_are_whose() throws IOException {
    String reference = decidedInDudley();
    add(reference, "what-happened", "\n\n" + ADDED, Map.of());
    add(
        reference,
        "local-review",
        "\n\nIt repeats a theme.",
        Map.of("improvement-potential", "Sharing."));
    add(
        reference,
        "immediate-safety",
        " He moved again on 8 June.",
        Map.of("immediate-action", "none"));
    add(
        reference,
        "learning",
        "## Missing episodes\nNo one counted them.",
        Map.of("learning-spread", "A briefing."));
    add(reference, "national-review", "", Map.of("national-review", "No. The themes are known."));
    ReportView report = report(DUDLEY, reference);
    GeneratedPaper paper = paper(DUDLEY, reference);
    print(paper, "dudley");

    SoftAssertions softly = new SoftAssertions();
    softly
        .assertThat(text(report.opening().passages()))
        .containsSubsequence("Reasons", "The criteria are met.", "It repeats a theme.")
        .containsSubsequence(
            "Referral, ", "went missing forty times.", "Added by the author", ADDED);
    softly
        .assertThat(text(paper.passages()))
        .doesNotContain(
            "?", "Nothing was written", "in the summary on page 1", "daily life", "Deputy,")
        .doesNotContain("The child was looked after", "Referral, as at 19 May 2026\nEdited")
        .contains(
            "As at 10 Jun 2026",
            "Schools and colleges\nRepresented at the meeting by Peter Lowe.",
            "Neil Carver, NHS Black Country Integrated Care Board (attended as a deputy)")
        .containsSubsequence("Who decided", "Jo Stanton", "Present without a vote", "Peter Lowe");
    softly
        .assertThat(
            paper.passages().stream()
                .filter(Passage.Heading.class::isInstance)
                .skip(1)
                .map(heading -> ((Passage.Heading) heading).text().split("\\.", -1)[0]))
        .startsWith("1", "2", "3", "4", "5", "6", "7");
    softly
        .assertThat(report.section("immediate-safety").orElseThrow().passages())
        .noneMatch(Passage.Facts.class::isInstance);
    softly
        .assertThat(report.section("learning").orElseThrow().passages())
        .noneMatch(Passage.Subheading.class::isInstance);
    softly
        .assertThat(
            text(
                demo.casework
                    .letters()
                    .write(DUDLEY, reference, REVIEW, LetterKind.REFERRER, "")
                    .orElseThrow()
                    .passages()))
        .contains(
            "we decided to carry out a child safeguarding practice review.",
            "does not ask you to do anything")
        .doesNotContain("Publish the");
    softly.assertAll();
  }

  @Test
  void says_only_once_that_no_immediate_action_is_needed() {
    String reference = decidedInDudley();
    add(reference, "immediate-safety", "", Map.of("immediate-action", "none"));
    assertThat(safety(reference)).contains("Immediate action needed\nNo").doesNotContain("None.");

    add(reference, "immediate-safety", "", Map.of("immediate-action", "Ring his carer."));
    assertThat(safety(reference)).contains("Ring his carer.");

    add(reference, "immediate-safety", "", Map.of("immediate-action", "none"));
    long decision =
        report(DUDLEY, reference)
            .review()
            .step("rapid-review")
            .orElseThrow()
            .sequence()
            .orElseThrow();
    demo.onCase(
        DUDLEY,
        reference,
        new CorrectionCommand.Correct(decision, "immediate-danger", new Value.YesNo(true)));
    assertThat(safety(reference)).contains("Immediate action needed\nYes", "None.");
  }

  private static String safety(String reference) {
    return text(report(DUDLEY, reference).section("immediate-safety").orElseThrow().passages());
  }

  @Test
  void starts_long_reasons_and_a_long_account_on_page_1_and_keeps_all_their_words() {
    String reference = decidedInDudley();
    String more = "\n\n" + "Staff met to discuss him that week. ".repeat(20) + "That was the end.";
    add(reference, "what-happened", more, Map.of());
    add(reference, "local-review", more, Map.of());
    ReportView report = report(DUDLEY, reference);

    assertThat(text(report.opening().passages()))
        .containsSubsequence("The criteria are met.", "in full under “Decision on a local review”")
        .containsSubsequence("went missing forty times.", "in full under “What happened”")
        .doesNotContain("That was the end.");
    assertThat(text(report.section("what-happened").orElseThrow().passages()))
        .containsSubsequence(
            "went missing forty times.", "Added by the author", "That was the end.");
    assertThat(text(report.section("local-review").orElseThrow().passages()))
        .containsSubsequence("The criteria are met.", "That was the end.");
  }

  @Test
  void loses_erased_words_from_a_version_that_has_been_replaced() {
    String reference = demo.runUntil(DUDLEY.partnership(), "Maisie Dunmore", line -> false);
    long submission = report(DUDLEY, reference).submission().orElseThrow();
    var signOff = new ReportCommand.SignOffReport(REVIEW, submission);
    done(demo.casework.reports().execute(user("dudley", "marie-lennox"), reference, signOff, NOW));
    var sending = ReportSending.of(report(DUDLEY, reference)).orElseThrow();
    LocalDate yesterday = LondonTime.dayOf(DemoFixture.START).minusDays(1);
    CaseView sent =
        demo.onCase(
            DUDLEY,
            reference,
            sending.command(Map.of()),
            sending.options(NOW, yesterday, DemoFixture.START));
    assertThat(sent.history().toString()).contains("was sent is before its sign-off");
    add(reference, "analysis", " On reflection, it was worse.", Map.of());

    Page page = Page.of(sent.caller(), MenuSection.BUSINESS, "Report");
    assertThat(
            RenderedPages.render(
                "reports/report.vm",
                page,
                ReportPage.of(report(DUDLEY, reference), FormView.empty())))
        .contains(
            "Signed off by Marie Lennox on 10 June 2026. Sent on 9 June 2026. That date is before the sign-off.",
            "/download/pdf?version");
    assertThat(
            RenderedPages.render(
                "reports/editor.vm",
                page,
                ReportEditorPage.of(report(DUDLEY, reference), "analysis")))
        .as("the editor, which is where a changed report opens")
        .contains("Sent on 9 June 2026.", "/download/pdf?version");
    assertThat(firstVersion(reference))
        .contains("Logan told his teacher")
        .doesNotContain("On reflection");

    demo.eraseText(DUDLEY, reference, "Logan told his teacher");
    assertThat(firstVersion(reference))
        .doesNotContain("Logan told his teacher")
        .contains("Marie Lennox");
  }

  private static String firstVersion(String reference) {
    return text(
        demo.casework.reports().signedPaper(DUDLEY, reference, REVIEW, 1).orElseThrow().passages());
  }

  @Test
  void says_what_the_scrutineer_did_not_see_and_is_owed_again_after_a_new_decision()
      throws IOException {
    String reference =
        demo.runUntil(MK.partnership(), "Isla Marchetti", line -> line.contains("other-business"));
    agree(reference);
    assertThat(text(paper(MK, reference).passages())).doesNotContain("was corrected");
    long decision =
        report(MK, reference)
            .review()
            .step("recommendation")
            .orElseThrow()
            .sequence()
            .orElseThrow();
    demo.onCase(
        MK, reference, new CorrectionCommand.Correct(decision, "reasons", words("Isla is well.")));
    print(paper(MK, reference), "mk");

    SoftAssertions softly = new SoftAssertions();
    softly
        .assertThat(text(report(MK, reference).opening().passages()))
        .containsSubsequence(
            "Isla is well.",
            "Agrees",
            "Response given by Imran Qureshi on 10 June 2026.",
            "This response was given before “Reasons” was corrected on 10 June 2026.");
    softly
        .assertThat(text(paper(MK, reference).passages()))
        .contains("Owen Pritchard, Designated safeguarding lead for children, Bedfordshire, Luton")
        .doesNotContain("?");

    var send =
        new ProgressCommand.DoStep(
            REVIEW, "national-panel-outcome", Optional.empty(), Optional.empty(), Map.of());
    attachReport(reference);
    demo.onCase(MK, reference, send);
    demo.onCase(
        MK, reference, new ScrutinyCommand.RecordPanelDisagreement(REVIEW, "A review is needed."));
    long challenge = demo.view(MK, reference).challenges().get(0).challenge().sequence();
    demo.onCase(MK, reference, new ScrutinyCommand.DecideAgain(challenge, "We will look again."));
    recommendAgain(reference);
    agree(reference);

    softly
        .assertThat(demo.attempt(MK, reference, send))
        .asString()
        .contains("since the decision changed");
    softly
        .assertThat(
            demo.view(MK, reference).tasks().stream()
                .map(VisibleTask::task)
                .filter(task -> task.step().equals(send.step()))
                .map(task -> task.timing().due()))
        .containsExactly(
            Optional.of(new Task.Due(LondonTime.endOf(LocalDate.of(2026, 6, 17)), true, "")));
    softly.assertAll();
    attachReport(reference);
    demo.onCase(MK, reference, send);
  }

  @Test
  void is_not_stopped_by_a_hidden_address_that_resembles_its_letterhead() throws IOException {
    JsonNode referral = DemoFixture.scriptWith(MK.partnership(), "Kayla Brennan").get(0).deepCopy();
    referral
        .findParents("hide-address")
        .forEach(relative -> ((ObjectNode) relative).put("address", "1 Example Road"));
    demo.run(MK.partnership(), JsonNodeFactory.instance.arrayNode().add(referral));
    String matter =
        demo.openMatter(
            MK,
            "delivery-highlight-report",
            Map.of(
                "title",
                words("The report"),
                PeriodReportTemplate.PERIOD_DATE,
                date(LocalDate.of(2005, 7, 1))));
    var reports = demo.casework.periodReports();
    var anywhere =
        new AttachmentTarget.InCase(matter, Optional.empty(), Optional.empty(), Optional.empty());

    assertThat(demo.attachments.attach(MK, anywhere, file("He lives at 1 Example Rd."), NOW))
        .isInstanceOf(Outcome.Refused.class);
    done(reports.send(MK, reports.keyOf(MK, matter).orElseThrow(), demo.attachments, NOW));
  }

  private static void agree(String reference) {
    demo.onCase(
        user("mk-together", "imran-qureshi"),
        reference,
        new DecisionCommand.Endorse(REVIEW, "scrutineer", "agrees", Map.of()));
  }

  private static void recommendAgain(String reference) {
    var listed = new AgendaCommand.ListItem(reference, REVIEW, "recommendation");
    String meeting =
        demo.book(MK, "lcrp", new AtInstant(demo.clock.instant().plusSeconds(1)), listed);
    demo.advance(Duration.ofSeconds(2));
    for (String member : List.of("helen-marsh", "owen-pritchard", "tom-ferris")) {
      demo.atMeeting(MK, "lcrp", meeting, arrival(new PersonId(member)));
    }
    var chair = new AttendanceCommand.TakeChair(new PersonId("helen-marsh"));
    String item = demo.atMeeting(MK, "lcrp", meeting, chair).status().items().get(0).item();
    List<Vote> votes =
        demo.view(MK, reference).history().stream()
            .flatMap(entry -> entry.event().basedOnSitting().stream())
            .findFirst()
            .orElseThrow()
            .votes();
    demo.atMeeting(
        MK,
        "lcrp",
        meeting,
        new AgendaCommand.DecideItem(
            item, "cle", Map.of("reasons", words("We looked again.")), votes, Optional.empty()));
  }

  private static void attachReport(String reference) throws IOException {
    var step = new ReviewStepKey(REVIEW, "national-panel-outcome");
    done(
        demo.attachments.attach(
            MK,
            new AttachmentTarget.InCase(
                reference,
                Optional.of(step),
                Optional.empty(),
                Optional.of(ReviewDocument.OUTSIDE_REPORT)),
            file("Approved at " + demo.clock.instant()),
            NOW));
  }

  private static IncomingFile file(String text) {
    return new IncomingFile(
        "Report.txt", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Leaves the paper in the build directory, for a person to look at. */
  private static void print(GeneratedPaper paper, String name) throws IOException {
    Path folder = Files.createDirectories(Path.of("target/documents"));
    try (OutputStream pdf = Files.newOutputStream(folder.resolve(name + "-report.pdf"));
        OutputStream word = Files.newOutputStream(folder.resolve(name + "-report.docx"))) {
      new PdfPrinter().print(paper, pdf);
      new DocxWriter().write(paper, word);
    }
  }

  @Test
  void points_from_a_table_of_events_to_the_account_on_page_1() {
    ArrayNode lines = JsonNodeFactory.instance.arrayNode();
    DemoFixture.scriptWith(DUDLEY.partnership(), "Tyler Okoro")
        .valueStream()
        .takeWhile(line -> !line.toString().contains("outside_report"))
        .forEach(line -> lines.add(line.<JsonNode>deepCopy()));
    lines
        .findParent("involvement")
        .putArray("key-events")
        .addObject()
        .put("day", "T-40")
        .put("event", "A nurse visited.");
    String reference = demo.run(DUDLEY.partnership(), lines);
    String pointer = "The account of what happened is on page 1.";

    assertThat(whatHappened(reference)).containsSubsequence(pointer, "A nurse visited.");
    assertThat(whatHappened(decidedInDudley())).as("with no events").isEmpty();

    add(reference, "what-happened", "\n\n" + "Staff met that week. ".repeat(40), Map.of());
    assertThat(whatHappened(reference)).contains("forty times").doesNotContain(pointer);
  }

  private static String whatHappened(String reference) {
    return text(report(DUDLEY, reference).section("what-happened").orElseThrow().passages());
  }
}
