package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;
import static org.candour.web.TestPageRenderer.rendered;
import static org.candour.web.TestPageRenderer.unindented;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.WordForm;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.overview.LimitedCasePage;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.AnswerLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a case about two siblings")
class SiblingPagesTest {
  private static final Value YES = new Value.YesNo(true);
  private static final Value NO = new Value.YesNo(false);

  private final CasePageFixture kent =
      CasePageFixture.rapidReview()
          .referredWith(
              Map.of(
                  "child-name",
                  new Value.Text("Evie Hartwell"),
                  "born",
                  day("2023-03-10"),
                  "incident-on",
                  day("2026-02-20"),
                  "died",
                  YES))
          .with(
              new FamilyEvent.RelativeAdded(
                  "relative-1",
                  Map.of(
                      "name",
                      new Value.Text("Oscar Hartwell"),
                      "born",
                      day("2018-09-03"),
                      "address",
                      new Value.Text("4 Refuge Row"),
                      "do-not-contact",
                      YES)))
          .with(
              new FamilyEvent.SubjectRecorded(
                  "relative-1", Map.of("died", NO, "seriously-harmed", YES)));

  @Test
  void have_a_card_for_each_child_with_only_their_own_dates_and_relatives() {
    kent.with(
        new FamilyEvent.RelativeAdded(
            "relative-2",
            Map.of(
                "name",
                new Value.Text("Dan Price"),
                "relationship",
                new Value.Choice("father"),
                "related-to",
                new Value.Choice("relative-1"))));
    CaseView view = kent.view();

    assertThat(CaseIdentity.of(view).name()).isEqualTo("Evie Hartwell and Oscar Hartwell");
    assertThat(unindented(overview(Optional.of(ContactsView.of(view, kent.caseFile(), List.of())))))
        .containsSubsequence(
            "Who this review is about",
            "Evie Hartwell",
            "20 Feb 2026",
            "Died</dt><dd>Date not known",
            "Oscar Hartwell",
            "Do not contact",
            "Harmed</dt><dd>Date not known",
            "Dan Price</b>, father")
        .containsOnlyOnce("Dan Price");
    assertThat(overview(Optional.empty())).doesNotContain("Dan Price");
  }

  private String overview(Optional<ContactsView> contacts) {
    CaseView view = kent.view();
    return rendered(
        "cases/case.vm",
        new CaseOverviewBuilder(view)
            .page(true, null, new ReturnsPageBuilder(view, Map.of(), Map.of(), true), contacts));
  }

  @Test
  void list_each_childs_facts_under_their_name() {
    CaseView view = kent.view();
    String died = Objects.requireNonNull(kent.framework.facts().get("died")).label();
    KnownFactsPage page = KnownFactsPage.of(view);

    assertThat(page.facts()).extracting(AnswerLine::label).doesNotContain(died);
    assertThat(page.subjects().get(0).facts()).contains(new AnswerLine(died, "Yes"));
    assertThat(page.subjects().get(1).facts()).contains(new AnswerLine(died, "No"));
    assertThat(rendered("cases/known.vm", page)).containsOnlyOnce("20 February 2026");
  }

  @Test
  void tell_an_agency_who_each_child_is_but_not_their_harm_or_an_unsafe_address() {
    PersonId contact = kent.advance().contactFor("education");
    kent.declare(contact);
    CaseView view = kent.seenBy(contact);

    assertThat(
            TestPageRenderer.page(
                "cases/limited.vm",
                Page.of(view.caller(), MenuSection.CASES, "Information request")
                    .withoutNavigation(),
                LimitedCasePage.of(
                    CaseTaskList.of(view),
                    LimitedCasePageTest.request(view, "education").stream().toList(),
                    Optional.empty(),
                    Optional.empty())))
        .containsSubsequence(
            "Evie Hartwell", "born 10 March 2023", "Oscar Hartwell", "born 3 September 2018")
        .doesNotContain("Death", "Serious harm", "Refuge Row");
  }

  @Test
  void have_a_word_form_that_asks_about_both_and_names_neither() {
    PersonId contact =
        kent.advance()
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("education")))
            .contactFor("education");
    kent.declare(contact);
    ReturnView request =
        LimitedCasePageTest.request(kent.seenBy(contact), "education").orElseThrow();

    assertThat(WordForm.of(request).paper().toString())
        .contains("more than one person")
        .doesNotContain("Evie", "Oscar");
  }
}
