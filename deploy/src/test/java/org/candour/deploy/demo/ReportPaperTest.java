package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.family.Genogram;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;
import org.candour.application.reviews.reports.UncheckedText;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.fixture.SignedReport;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.OnDate;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.sections.SectionFlow;
import org.candour.web.reviews.reports.ReportEditorPage;
import org.candour.web.reviews.reports.ReportPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A rapid review report, from its editor to its paper")
class ReportPaperTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");
  private static final String OPEN = "KE-2026-0001";
  private static final String DECIDED = "KE-2026-0003";

  @AutoClose private static final ReportingFixture kent = new ReportingFixture("kent");

  private static ReportView report(String reference) {
    return kent.casework.reports().view(UNIT, reference, REVIEW).orElseThrow();
  }

  private static ReportSection section(String reference, String id) {
    return report(reference).section(id).orElseThrow();
  }

  private static String text(List<Passage> passages) {
    return passages.stream().flatMap(PlainPassages::texts).collect(Collectors.joining("\n"));
  }

  private static String editor(String reference, String section) {
    ReportView report = report(reference);
    Page page = Page.of(report.caseView().caller(), MenuSection.BUSINESS, "Report");
    ReportEditorPage editor = ReportEditorPage.of(report, section);
    return RenderedPages.html(
        new SectionFlow<ReportEditorPage>(
                shown -> shown.editor(), shown -> new FormPage("reports/editor.vm", page, shown))
            .show(editor, FormData.empty()));
  }

  private static void save(String reference, String section, String box, String text) {
    execute(
        reference,
        new ReportCommand.SaveReportSection(
            REVIEW,
            section,
            Optional.empty(),
            section(reference, section).revision(),
            Map.of(box, text),
            true));
  }

  private static void execute(String reference, ReportCommand command) {
    done(kent.casework.reports().execute(UNIT, reference, command, NOW));
  }

  @Test
  void opens_with_the_decision_and_prints_no_prefix_or_table_of_details() {
    ReportView report = report(DECIDED);

    assertThat(text(report.opening().passages()))
        .containsSubsequence(
            "Alternative learning review",
            "Decided by the Rapid Review Group on 1 June 2026.",
            "The themes were reviewed last year",
            "National review needed",
            "Marcus Adair, aged 15, was seriously harmed.",
            "was stabbed near his placement",
            "Review who decides on a move.",
            "Draft: not signed off");
    assertThat(text(kent.casework.reports().paper(UNIT, DECIDED, REVIEW).orElseThrow().passages()))
        .containsOnlyOnce("was stabbed near his placement")
        .containsOnlyOnce("The themes were reviewed last year")
        .contains("Point considered", "We asked 3 agencies", "Replied “No information held”.")
        .doesNotContain(
            "Details", "The child died", "Referral: ", "Rapid review decision: ", "Quorum");
    assertThat(
            kent.render(
                report.caseView().caller(),
                "reports/report.vm",
                ReportPage.of(report, FormView.empty())))
        .containsSubsequence(
            "Our reference " + DECIDED,
            "Decided by the Rapid Review Group",
            "was seriously harmed.",
            "1. Case details");
  }

  @Test
  void gives_the_referrers_view_of_lasting_harm_but_starts_its_analysis_empty() {
    Value yes = new Value.YesNo(true);
    Value today = date(ReportingFixture.TODAY);
    Map<String, Value> facts =
        Map.ofEntries(
            Map.entry("child-name", words("Ivy Quill")),
            Map.entry("born", date(LocalDate.of(2020, 1, 15))),
            Map.entry("incident-on", today),
            Map.entry("council-aware", today),
            Map.entry("panel-notified", yes),
            Map.entry("panel-notified-on", today),
            Map.entry("abuse", new Value.Choice("suspected")),
            Map.entry("died", new Value.YesNo(false)),
            Map.entry("seriously-harmed", yes),
            Map.entry("place", new Value.Choice("our-area")),
            Map.entry("normally-resident", yes),
            Map.entry("looked-after", yes));
    Map<String, Value> answers =
        Map.of(
            "national-reference",
            words("NP-0001"),
            "what-happened",
            words("Ivy fell."),
            "initial-assessment",
            words("Consider the window locks."),
            "long-term-impairment",
            words("She may not walk again."));
    var referral = new ReferralCommand.Refer("rapid-review", "county-council", facts, answers);
    String reference = done(kent.casework.cases().refer(UNIT, referral, NOW)).reference();

    assertThat(
            text(kent.casework.reports().paper(UNIT, reference, REVIEW).orElseThrow().passages()))
        .contains("She may not walk again.")
        .doesNotContain("window locks");
    assertThat(editor(reference, "analysis"))
        .contains("</textarea>")
        .doesNotContainPattern("[^>\\s]\\s*</textarea>");
  }

  @Test
  void draws_the_family_with_their_ages_at_the_incident() {
    ReportView report = report(DECIDED);
    LocalDate incident = LocalDate.of(2026, 5, 7);

    assertThat(kent.casework.reports().paper(UNIT, DECIDED, REVIEW).orElseThrow().passages())
        .containsSequence(
            new Passage.Picture(Genogram.of(report.caseView().family(), incident).drawing()),
            new Passage.Note("Ages are as at 7 May 2026."));
  }

  @Test
  void dates_old_proceedings_and_has_them_checked_in_a_box() {
    String old = "The police are investigating the stabbing.";
    assertThat(text(section(DECIDED, "case-details").passages()))
        .containsSubsequence("Referral, as at 12 May 2026", old)
        .doesNotContain("Checked");
    assertThat(editor(DECIDED, "case-details")).contains(old + "</textarea>");
    UncheckedText unchecked = report(DECIDED).unchecked();
    assertThat(unchecked.sections()).contains("case-details");

    execute(
        DECIDED,
        new ReportCommand.CheckReportText(
            REVIEW, List.of("case-details"), unchecked.recordVersion()));
    assertThat(text(section(DECIDED, "case-details").passages())).contains("Checked 10 Jun 2026");

    save(
        DECIDED,
        "case-details",
        section(DECIDED, "case-details").boxes().others().get(0).id(),
        "A man has been charged.");
    assertThat(text(section(DECIDED, "case-details").passages()))
        .containsSubsequence("As at 10 Jun 2026", "A man has been charged.")
        .doesNotContain(old, "Referral, as at");
  }

  @Test
  void draws_on_a_return_for_its_learning_recommendations_and_choice_of_events() {
    Value events =
        new Value.Rows(
            IntStream.rangeClosed(1, 16)
                .mapToObj(
                    day ->
                        Map.of(
                            Chronology.DAY,
                            date(LocalDate.of(2026, 1, day)),
                            Chronology.EVENT,
                            words("Visit " + day + ".")))
                .toList());
    Map<String, Value> answers =
        Map.of(
            "key-events", events,
            "involvement", words("Known to us."),
            "summary-learning", words("We were slow.\n\nWe did not ask."),
            "summary-action", words("None"),
            "summary-recommendations", words("Ask about fathers."));
    kent.onCase(UNIT, OPEN, nameAgency("youth-justice"));
    kent.onCase(
        UNIT,
        OPEN,
        new ProgressCommand.DoStep(
            REVIEW,
            "agency-summaries",
            Optional.of("youth-justice"),
            Optional.of("summary"),
            answers),
        NOW.reportedAt(new OnDate(ReportingFixture.TODAY)));

    assertThat(section(OPEN, "learning").passages())
        .filteredOn(Passage.Labelled.class::isInstance)
        .flatExtracting(passage -> ((Passage.Labelled) passage).rows())
        .contains(
            Passage.Labelled.Row.named(
                "Youth justice services",
                new Passage.Words("We were slow."),
                new Passage.Words("We did not ask.")));
    assertThat(editor(OPEN, "learning")).contains(">Ask about fathers.</textarea>");
    assertThat(editor(OPEN, "agencies")).contains(">Known to us.</textarea>");
    assertThat(text(section(OPEN, "agencies").passages()))
        .contains("No return had been received by 10 June 2026.");
    assertThat(ReportEditorPage.of(report(OPEN), "analysis").editor().outline())
        .filteredOn(entry -> entry.toWrite())
        .extracting(entry -> entry.id())
        .contains("what-happened", "daily-life")
        .doesNotContain("who-decided");

    assertThat(editor(OPEN, "what-happened"))
        .contains("Which events should the report list?", "Visit 16.");
    assertThat(text(section(OPEN, "what-happened").passages()))
        .containsPattern("This report does not list the \\d+ recorded events");
    String third =
        section(OPEN, "what-happened").boxes().others().stream()
            .flatMap(box -> box.choices().entrySet().stream())
            .filter(choice -> choice.getValue().endsWith("Visit 3."))
            .findFirst()
            .orElseThrow()
            .getKey();
    save(OPEN, "what-happened", ReportBoxIds.EVENTS, third);
    assertThat(text(section(OPEN, "what-happened").passages()))
        .containsPattern("1 of \\d+ recorded events")
        .contains("Visit 3.", "The incident")
        .doesNotContain("Visit 4.");
    assertThat(editor(OPEN, "what-happened"))
        .containsPattern("value=\"" + third + "\"[^>]* checked");
  }

  @Test
  void keeps_its_words_once_it_is_signed() {
    try (ReportingFixture dudley = new ReportingFixture("dudley")) {
      TenantUser manager = user("dudley", "angela-dunn");
      String reference = "DU-2026-0004";
      ReportView sent = dudley.casework.reports().view(manager, reference, REVIEW).orElseThrow();
      TenantUser chair =
          new TenantUser(manager.partnership(), sent.status().awaitedChair().orElseThrow());
      ReportCommand signOff =
          new ReportCommand.SignOffReport(REVIEW, sent.submission().orElseThrow());
      done(dudley.casework.reports().execute(chair, reference, signOff, NOW));
      SignedReport signed =
          new SignedReport(
              dudley.installation, manager, reference, DemoFixture.START.plus(Duration.ofDays(1)));

      assertThat(signed.words())
          .contains(
              "Maisie Dunmore, aged 3, was seriously harmed.",
              "Marie Lennox, Dudley Metropolitan Borough Council, signed off this report on 10 June 2026.");
      signed.assertOnlyWithholdingChangesIt();
    }
  }
}
