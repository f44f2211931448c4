package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.inOrder;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.Sample;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.overview.LimitedCasePage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("An agency's request page")
class LimitedCasePageTest {
  private static final BusinessUnitContact MANAGER =
      new BusinessUnitContact(
          "Grace <Field>", "business manager", Optional.of("01632 960 118 ext. 4"));

  static Optional<ReturnView> request(CaseView view, String agency) {
    return ReturnViewFixture.agencyStep(view).map(step -> ReturnViewFixture.of(view, step, agency));
  }

  static Stream<CasePageFixture> asking() {
    return CasePageFixture.all().filter(fixture -> request(fixture.view(), "police").isPresent());
  }

  static Stream<CasePageFixture> sample() {
    return Sample.ends(asking());
  }

  private static String render(CaseView view, String... agencies) {
    List<ReturnView> requests =
        Stream.of(agencies).flatMap(agency -> request(view, agency).stream()).toList();
    return TestPageRenderer.page(
        "cases/limited.vm",
        Page.of(view.caller(), MenuSection.CASES, "Information request").withoutNavigation(),
        LimitedCasePage.of(
            CaseTaskList.of(view), requests, Optional.of(MANAGER), Optional.empty()));
  }

  @ParameterizedTest
  @MethodSource("sample")
  void says_what_is_needed_and_who_will_read_it_before_the_start_button(CasePageFixture fixture) {
    String html = render(fixture.advance().view(), "police");

    assertThat(html)
        .containsPattern(
            inOrder(
                "The police",
                "cd-due",
                "Look at &lt;March&gt; first.",
                "business unit",
                "/return/police\"",
                "tel:01632960118\""))
        .contains("Grace &lt;Field&gt;")
        .doesNotContain("aria-label=\"Menu\"", "/facts\"", "Assumed");
    assertThat(fixture.framework.rules().keySet()).noneMatch(html::contains);
  }

  @Test
  void gives_a_contact_who_serves_two_organisations_a_request_for_each() {
    String html = render(asking().findFirst().orElseThrow().advance().view(), "school", "surgery");

    assertThat(html)
        .containsPattern(
            inOrder("The school: ", "/return/school\"", "The surgery: ", "/return/surgery\""));
  }

  @Test
  void shows_the_lead_family_contact_an_open_promise_and_a_link_to_family_contact() {
    CasePageFixture fixture = CasePageFixture.withStep("kent", "family-told");
    PersonId lead = fixture.contactFor("education");
    fixture.with(
        new FamilyEvent.RelativeAdded(
            "relative-1",
            Map.of("name", new Value.Text("Ann Reed"), "do-not-contact", new Value.YesNo(true))),
        new ContactEvent.FamilyContactNamed(lead));
    fixture.declare(lead);
    assertThat(render(fixture.seenBy(lead)))
        .contains("/contacts\"", "You do not need to do anything", "Do not contact");

    fixture.with(
        new ContactEvent.PromiseMade(
            "promise-1",
            "relative-1",
            LocalDate.of(2026, 3, 17),
            Map.of("promise", new Value.Text("Ring back."))));
    assertThat(render(fixture.seenBy(lead)))
        .containsPattern(inOrder("Your tasks", "/contacts\"", "Due tomorrow"))
        .doesNotContain("You do not need to do anything");
  }

  @Test
  void shows_the_family_contact_what_is_owed_to_the_family() {
    CasePageFixture fixture =
        CasePageFixture.withStep("dudley", "reviewer-commissioned")
            .doneOutside("reviewer-commissioned");
    PersonId lead = fixture.contactFor("icb");
    fixture.with(
        new FamilyEvent.RelativeAdded("relative-1", Map.of("name", new Value.Text("Ann Reed"))),
        new ContactEvent.FamilyContactNamed(lead));
    CaseView view = fixture.seenBy(lead);
    var family = Optional.of(ContactsView.of(view, fixture.caseFile(), List.of()));

    assertThat(
            TestPageRenderer.page(
                "cases/limited.vm",
                Page.of(view.caller(), MenuSection.CASES, "Case"),
                LimitedCasePage.of(CaseTaskList.of(view), List.of(), Optional.empty(), family)))
        .contains("Contact is owed to the family")
        .doesNotContain("You do not need to do anything");
  }

  @Test
  void shows_a_case_detail_as_its_label_then_its_answer_and_not_as_a_person() {
    CaseView view =
        CasePageFixture.rapidReview().referredWith(Map.of("died", new Value.YesNo(false))).view();

    assertThat(render(view))
        .containsPattern(inOrder("Who this is about", ">Case details</h3>", "<dl"))
        .containsPattern(">The child died</dt>\\s*<dd[^>]*>No</dd>");
  }

  @Test
  void tells_an_agency_that_its_reply_has_arrived() {
    CasePageFixture fixture = CasePageFixture.withStep("kent", "agency-summaries").advance();
    StepStatus step =
        fixture.view().assessment().step("review-1", "agency-summaries").orElseThrow();
    Step.Obligation duty = (Step.Obligation) step.step();
    String agency = Collections.min(step.agencies());
    PersonId contact = fixture.contactFor(agency);
    fixture.reported(
        new ProgressEvent.StepDone(
            "review-1",
            duty.id(),
            Optional.of(agency),
            duty.answers().stream().map(option -> option.id()).findFirst(),
            CasePageFixture.answers(duty.questions(), 0, true)));
    fixture.declare(contact);

    assertThat(render(fixture.seenBy(contact))).contains("We have your agency’s reply");
  }

  @Test
  void offers_nothing_to_start_without_a_request() {
    assertThat(render(asking().findFirst().orElseThrow().view()))
        .doesNotContain("govuk-button--start", "Secure your records");
  }
}
