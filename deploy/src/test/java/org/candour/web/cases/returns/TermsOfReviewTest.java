package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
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
      CaseView view = beforeTheRequest(demo.casework.cases());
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
                  CommandOptions.now()));

      ReturnView school =
          demo.casework
              .returns()
              .view(
                  new TenantUser(STOCKPORT, new PersonId("sadia-rahman")),
                  new ReturnLocator(CASE, "review-1", "chronologies", "education-service"))
              .orElseThrow();
      assertThat(school.period().instruction())
          .isEqualTo("Cover the period from 8 September 2025 to 6 March 2026.");
      assertThat(
              Journal.of(school.inCase().history())
                  .active(AgencyEvent.AgenciesAsked.class)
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

  private static CaseView beforeTheRequest(CaseService cases) {
    CaseView view = cases.view(ADMINISTRATOR, CASE).orElseThrow();
    long request =
        view.assessment()
            .reviews()
            .get(0)
            .step("dates-circulated")
            .orElseThrow()
            .sequence()
            .orElseThrow();
    return done(
        cases.execute(
            ADMINISTRATOR,
            CASE,
            new CorrectionCommand.Correct(
                request, CorrectionEvent.Corrected.WITHDRAWN, new Value.YesNo(true)),
            new CommandOptions(
                EntryBasis.ACT,
                Optional.empty(),
                Optional.of("Sent in error."),
                Optional.of(view.tag()),
                Optional.empty())));
  }
}
