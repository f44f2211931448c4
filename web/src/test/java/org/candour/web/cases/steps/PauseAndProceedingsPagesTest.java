package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ContactCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.Test;

class PauseAndProceedingsPagesTest {
  private static final LocalDate CHECK = LocalDate.of(2026, 4, 1);
  private static final String WARNING = "Do not approach the family.";

  private static JournalEvent suspected(boolean answer) {
    return new ContactEvent.ContactDetailsRecorded(
        "relative-1", Map.of("suspected", new Value.YesNo(answer)));
  }

  private static CasePageFixture paused() {
    return CasePageFixture.rapidReview()
        .advance()
        .with(
            new FamilyEvent.RelativeAdded(
                "relative-1", Map.of("name", new Value.Text("Dean Sallis"))),
            suspected(true),
            new ContactEvent.ContactPaused(
                LocalDate.of(2026, 3, 2),
                CHECK,
                Map.of("pause-asked-by", new Value.Text("DI Okoro"))),
            new ProceedingsEvent.ProceedingsUpdated(
                Map.of(
                    "proceedings-title", new Value.Text("Police <investigation>"),
                    "proceedings-position", new Value.Text("Arrested and bailed."),
                    "proceedings-contact", new Value.Text("DI Sam Okoro"),
                    "proceedings-telephone", new Value.Text("01632 960 590"))));
  }

  private static String summary(CaseView view) {
    return rendered(
        "cases/case.vm",
        new CaseOverviewBuilder(view)
            .page(
                true,
                null,
                new ReturnsPageBuilder(view, Map.of(), Map.of(), true),
                Optional.empty()));
  }

  @Test
  void the_summary_shows_the_pause_the_proceedings_and_the_suspect() {
    CasePageFixture fixture = paused();

    assertThat(summary(fixture.view()))
        .containsSubsequence(
            WARNING,
            "Asked by DI Okoro.",
            "1 April",
            "/pause",
            "/proceedings",
            "<b>Police &lt;investigation&gt;</b>",
            "DI Sam Okoro, ",
            "tel:01632960590",
            "Arrested and bailed.",
            "Business unit, as at 16 Mar 2026",
            "Invented",
            "Referral, as at 2 Mar 2026",
            "Dean Sallis",
            ">Suspect<");
    assertThat(summary(fixture.with(suspected(false), new ContactEvent.ContactResumed()).view()))
        .doesNotContain(WARNING, ">Suspect<");
  }

  @Test
  void a_scrutineer_is_not_told_who_is_suspected_and_an_agency_is_told_nothing() {
    CasePageFixture fixture = paused();

    PersonId scrutineer = fixture.holderOf("partnership-scrutineer", "team");
    PersonId contact = fixture.contactFor(fixture.framework.agencies().keySet().iterator().next());
    fixture.declare(scrutineer);
    fixture.declare(contact);

    assertThat(summary(fixture.seenBy(scrutineer)))
        .contains(WARNING, "Arrested and bailed.", "Dean Sallis")
        .doesNotContain(">Suspect<", "/pause", "/proceedings");
    assertThat(fixture.seenBy(contact).history().toString())
        .doesNotContain("Okoro", "Arrested", "suspected=", "ContactPaused");
  }

  @Test
  void a_notice_warns_of_the_pause_only_if_it_tells_the_family() {
    CasePageFixture fixture = paused();
    Map<Boolean, List<Step>> notices =
        fixture.type.steps().stream()
            .filter(step -> step instanceof Step.Obligation duty && !duty.recipients().isEmpty())
            .collect(
                Collectors.partitioningBy(
                    step -> ((Step.Obligation) step).recipientNames().contains("the family")));
    CaseView view = fixture.view();

    assertThat(notices.get(true))
        .isNotEmpty()
        .noneMatch(ContactPause::covers)
        .allSatisfy(
            step -> assertThat(ContactPauseWarning.beside(view, Stream.of(step))).hasSize(1));
    assertThat(notices.get(false))
        .isNotEmpty()
        .allSatisfy(
            step -> assertThat(ContactPauseWarning.beside(view, Stream.of(step))).isEmpty());
  }

  @Test
  void a_draft_report_quotes_an_update_without_its_contact() {
    CasePageFixture fixture = paused();
    CaseView view = fixture.view();
    ReviewAnswers answers =
        new ReviewAnswers(
            view.framework(),
            view.assessment().facts(),
            view.assessment().reviews().get(0),
            view.referrals(),
            true);

    assertThat(answers.proceedings(fixture.type.report().orElseThrow()))
        .last()
        .extracting(ReviewAnswer::text)
        .isEqualTo("Police <investigation>: Arrested and bailed.");
  }

  @Test
  void the_forms_ask_for_what_is_missing() {
    CaseView plain = CasePageFixture.rapidReview().view();
    ContactPauseForm open = new ContactPauseForm(paused().view());

    assertThat(TestPageRenderer.submitted(new ContactPauseForm(plain).flow(), formData()))
        .contains("Enter who asked", "Enter the date to check the pause")
        .doesNotContain("/pause/end");
    assertThat(TestPageRenderer.html(open.flow().show()))
        .contains("value=\"DI Okoro\"", "/pause/end");
    assertThat(TestPageRenderer.html(open.endFlow().show()))
        .contains(WARNING, "End the pause</button>");
    assertThat(TestPageRenderer.submitted(ProceedingsController.flow(plain), formData()))
        .contains(
            "Enter which proceedings these are",
            "Enter how the proceedings stand",
            "Recorded so far");
  }

  @Test
  void the_form_for_a_delay_offers_a_pause() {
    FormFlow flow = DelayController.flow(CasePageFixture.rapidReview().view(), "review-1");
    FormData delay =
        formData("cause", "INQUEST", "reason", "A wait.")
            .with("since", LocalDate.of(2026, 3, 2))
            .with("review-by", CHECK);

    assertThat(flow.errors(delay)).isEmpty();
    assertThat(DelayController.commands("review-1", delay)).hasSize(1);
    assertThat(TestPageRenderer.submitted(flow, delay.with("pause", "yes")))
        .contains("href=\"#pause-asked-by\">Enter who asked");
    assertThat(
            DelayController.commands(
                "review-1", delay.with("pause-asked-by", "DI Okoro").with("pause-check-on", CHECK)))
        .hasSize(2)
        .contains(new ContactCommand.PauseContact("DI Okoro", Optional.empty(), CHECK));
  }
}
