package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.withdrawEntry;

import java.time.LocalDate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.validation.Journal;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The terms that a decision recorded")
class TermsOfReviewTest {
  private static final PartnershipId STOCKPORT = new PartnershipId("stockport");
  private static final TenantUser ADMINISTRATOR =
      new TenantUser(STOCKPORT, new PersonId("ben-yardley"));
  private static final String CASE = "ST-2026-0003";

  @Test
  void go_to_every_agency_and_any_other_that_is_selected_without_the_reasons() throws Exception {
    try (DemoFixture demo = DemoFixture.copyOf("stockport")) {
      CaseView view = beforeTheRequest(demo);
      RequestTarget target =
          RequestTarget.of(view, view.assessment().reviews().get(0), "chronologies");
      FormData data =
          TermsOfReview.addTo(FormData.empty(), view, target)
              .with(AgencyRequestForm.AGENCIES, "other-areas")
              .with("due", LocalDate.of(2026, 7, 1));
      assertThat(target.takesDueDate()).isTrue();

      done(
          demo.casework
              .returnRequests()
              .execute(
                  ADMINISTRATOR,
                  CASE,
                  new AgencyRequestForm(target, view.assessment().facts(), data).toCommand(true),
                  NOW));

      ReturnView school =
          demo.casework
              .returns()
              .view(
                  new TenantUser(STOCKPORT, new PersonId("sadia-rahman")),
                  new ReturnLocator(CASE, REVIEW, "chronologies", "education-service"))
              .orElseThrow();
      assertThat(school.period().instruction())
          .isEqualTo("Cover the period from 16 October 2025 to 17 April 2026.");
      assertThat(
              Journal.of(school.inCase().history())
                  .active(AgencyEvent.AgenciesAsked.class)
                  .filter(
                      asked ->
                          !asked.answers().containsKey(AgencyEvent.AgenciesAsked.REACHED_NO_ONE))
                  .toList())
          .singleElement()
          .satisfies(
              asked -> assertThat(asked.agencies()).contains("education-service", "other-areas"))
          .satisfies(
              asked ->
                  assertThat(asked.answers().toString())
                      .contains("The six months before the incident.", "First meeting")
                      .doesNotContain("call handler"));
    }
  }

  @Test
  void do_not_go_to_an_agency_that_is_unticked_until_it_is_selected() throws Exception {
    try (DemoFixture demo = DemoFixture.withPeople("stockport")) {
      String reference =
          demo.runUntil(STOCKPORT, "call handler did well", line -> line.contains("name-agencies"));
      TenantUser teacher = new TenantUser(STOCKPORT, new PersonId("sadia-rahman"));
      ReturnLocator school =
          new ReturnLocator(reference, REVIEW, "chronologies", "education-service");

      CaseView view = demo.view(ADMINISTRATOR, reference);
      RequestTarget target =
          RequestTarget.of(view, view.assessment().reviews().get(0), "chronologies");
      var boxes =
          new AgencyOptionsBuilder(
              view,
              target,
              demo.casework.organisations().view(ADMINISTRATOR).orElseThrow(),
              demo.casework.access().contacts(ADMINISTRATOR, reference),
              FormData.empty());
      assertThat(boxes.build().stream().flatMap(group -> group.agency().stream()))
          .filteredOn(box -> target.askedUnlessUnticked().contains(box.value()))
          .isNotEmpty()
          .allMatch(box -> box.selected() && box.people().isEmpty() && !box.offersNewContact());

      request(demo, reference, "housing");

      assertThat(demo.casework.returns().view(teacher, school)).isEmpty();
      assertThat(demo.view(ADMINISTRATOR, reference).history())
          .filteredOn(entry -> entry.event() instanceof AgencyEvent.AgenciesLeftOut)
          .singleElement()
          .satisfies(entry -> assertThat(entry.verdict().marks().toString()).contains("ST-G-06"));

      request(demo, reference, "education-service");

      assertThat(demo.casework.returns().view(teacher, school)).isPresent();
    }
  }

  private static void request(DemoFixture demo, String reference, String agency) {
    Assessment assessment = demo.view(ADMINISTRATOR, reference).assessment();
    RequestTarget target =
        RequestTarget.of(
            demo.view(ADMINISTRATOR, reference), assessment.reviews().get(0), "chronologies");
    FormData data =
        FormData.empty()
            .with(AgencyRequestForm.LISTS_ALL, "yes")
            .with(AgencyRequestForm.AGENCIES, agency)
            .with("due", LocalDate.of(2026, 7, 1));
    AgencyRequestForm form = new AgencyRequestForm(target, assessment.facts(), data);
    done(
        demo.casework
            .returnRequests()
            .execute(ADMINISTRATOR, reference, form.toCommand(true), NOW));
  }

  private static CaseView beforeTheRequest(DemoFixture demo) {
    CaseView view = demo.view(ADMINISTRATOR, CASE);
    long request =
        view.assessment()
            .reviews()
            .get(0)
            .step("dates-circulated")
            .orElseThrow()
            .sequence()
            .orElseThrow();
    return demo.onCase(ADMINISTRATOR, CASE, withdrawEntry(request), because("Sent in error."));
  }
}
