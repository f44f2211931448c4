package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.text.FormattedAnswer;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.junit.jupiter.api.Test;

/** A due date must never read as a date of birth. */
class UnbornSubjectTest {
  private static final Map<String, Value> BABY =
      Map.of(
          "name",
          new Value.Text("Baby Varga"),
          "born",
          day("2026-05-20"),
          "status",
          new Value.Choice("unborn"));

  private final CasePageFixture kent =
      CasePageFixture.rapidReview()
          .referredWith(
              Map.of("child-name", new Value.Text("Zofia Varga"), "born", day("2023-05-11")))
          .onReferral(
              new FamilyEvent.RelativeAdded("relative-1", BABY),
              new FamilyEvent.SubjectRecorded("relative-1", Map.of()));

  private static String nilReturn(CaseView view) {
    ReturnView request =
        ReturnViewFixture.of(view, ReturnViewFixture.agencyStep(view).orElseThrow(), "education");
    return ReturnController.NilReturnPage.of(
            request, new Option("nil", "Nil"), List.of(), UnsentDrafts.NONE)
        .subject();
  }

  @Test
  void is_due_on_the_pages_of_a_return() {
    PersonId contact =
        kent.advance()
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("education")))
            .contactFor("education");
    kent.declare(contact);

    assertThat(List.of(nilReturn(kent.view()), nilReturn(kent.seenBy(contact))))
        .containsOnly("Baby Varga, due 20 May 2026; Zofia Varga, born 11 May 2023");
  }

  @Test
  void has_no_date_of_birth_for_an_agency_that_may_not_see_the_family() {
    PersonId contact = kent.contactFor(kent.view().assessment().reviews().get(0).agency());
    kent.declare(contact);
    CaseView view = kent.seenBy(contact);

    assertThat(CaseSubject.of(view.assessment().facts()).displayText())
        .isEqualTo("Baby Varga; Zofia Varga, born 11 May 2023");
    assertThat(PeopleConcerned.of(view).people())
        .map(PeopleConcerned.Person::born)
        .doesNotContain("born 20 May 2026")
        .contains("born 11 May 2023");
  }

  @Test
  void is_due_in_the_answers_that_papers_quote() {
    CaseView view = kent.view();
    Field born = Objects.requireNonNull(kent.framework.facts().get("born"));

    assertThat(SubjectView.answerTo(born, view.family(), view.assessment().facts()))
        .isEqualTo("Baby Varga: Due 20 May 2026; Zofia Varga: 11 May 2023");
  }

  @Test
  void has_a_due_date_in_the_referral_as_it_was_sent() {
    assertThat(SentReferral.of(kent.view().referrals().all().get(0)).partsToCirculate())
        .flatMap(SentReferral.Part::answers)
        .contains(
            new FormattedAnswer("Due date", "20 May 2026"),
            new FormattedAnswer("Date of birth", "11 May 2023"));
  }
}
