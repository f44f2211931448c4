package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.returns.RequestReceipt;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.config.BundledFrameworks;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.people.Directory;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.cases.KnownFactsPage;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages for requesting returns")
class RequestPagesTest {
  private static RequestTarget target(CaseView view) {
    return RequestTarget.of(view, view.assessment().reviews().get(0), "");
  }

  private static CaseView withReturns() {
    return CasePageFixture.all()
        .map(CasePageFixture::view)
        .filter(view -> target(view).step().isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static RequestReceipt.Delivery delivery(
      String name, List<String> emailed, Respondents respondents) {
    return new RequestReceipt.Delivery(
        "id", name, emailed, List.of(), Optional.empty(), respondents, false);
  }

  private static RequestConfirmation confirmation(
      boolean emailsSent, RequestReceipt.Delivery... deliveries) {
    return RequestConfirmation.of(
        new RequestReceipt(List.of(deliveries), emailsSent, false, Optional.empty(), List.of()),
        new ReturnRequestCommand.ChaseReturns(
            "review-1", "returns", Set.of(), Map.of(), emailsSent),
        withReturns(),
        List.of());
  }

  private static Respondents priya() {
    OrganisationContact contact =
        new OrganisationContact(
            new PersonId("priya"),
            "Priya Nair",
            Optional.of("priya@example.org"),
            Optional.of("01632 960 412"),
            false);
    return new Respondents(List.of(contact), List.of(), Optional.empty(), List.of());
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void offer_agencies_and_current_organisations_in_every_review(CasePageFixture fixture) {
    CaseView view = fixture.view();
    String agency = view.framework().policyAgencies().get(0).id();
    DirectoryView directory =
        new DirectoryView(
            view.caller(),
            new Directory(
                List.of(
                    new Organisation(
                        "org-1",
                        agency,
                        "Mill <School>",
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        false),
                    new Organisation(
                        "org-2",
                        agency,
                        "Closed School",
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        true)),
                List.of()),
            Map.of());
    AgencyRequestForm form =
        new AgencyRequestForm(target(view), view.assessment().facts(), FormData.empty());
    List<AgencyOption.Group> groups =
        new AgencyOptionsBuilder(view, form.target(), directory, List.of(), form.data()).build();

    assertThat(
            rendered("returns/ask.vm", AgencyRequestPage.of(view, form, groups, true, List.of())))
        .contains("value=\"org-1\"", "Mill &lt;School&gt;")
        .doesNotContain("Closed School");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void offer_no_reminder_to_an_agency_that_cannot_be_emailed(CasePageFixture fixture) {
    CaseView view = fixture.advance().view();
    ReturnsPage page =
        new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
            .build(
                Optional.empty(),
                List.of(),
                new CaseQuestions(view, List.of(), false, Map.of(), List.of()),
                Optional.empty(),
                1);
    assertThat(page.groups())
        .extracting(ReturnsPage.Group::section)
        .flatExtracting(ReturnsPage.Section::rows)
        .allSatisfy(row -> assertThat(row.actions().chase()).isEmpty());
    assertThat(rendered("returns/returns.vm", page))
        .containsAnyOf("Agency returns", " received</h2>");
    String html = rendered("returns/returns.vm", page);
    assertThat(html.contains("enclose the blank Word form"))
        .isEqualTo(
            html.contains(">Request letter<") && html.contains("Download a blank Word form"));
  }

  @Test
  void say_that_returns_were_collected_outside_and_offer_no_request() {
    CaseView view = CasePageFixture.rapidReview().doneOutside("agency-summaries").view();
    ReturnsPage page =
        new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
            .build(
                Optional.empty(),
                List.of(),
                new CaseQuestions(view, List.of(), false, Map.of(), List.of()),
                Optional.empty(),
                1);
    assertThat(rendered("returns/returns.vm", page))
        .contains("These returns were collected outside Candour")
        .doesNotContain("No agencies have been asked", "Request agency returns");
  }

  @Test
  void point_each_refusal_at_the_input_it_concerns() {
    CaseView view = withReturns();
    AgencyRequestForm form =
        new AgencyRequestForm(
            target(view),
            view.assessment().facts(),
            formData("agencies", "icb", "organisation-2-name", "Mill School"));

    assertThat(
            Stream.of(
                    "newContacts.icb.address",
                    "organisations[0].location",
                    "organisations[0].contact.name")
                .map(field -> form.toError(Reason.input(field, "Wrong.")).control()))
        .containsExactly(
            "new-icb-address", "organisation-2-location", "organisation-2-contact-name");
  }

  @Test
  void claim_no_success_while_an_agency_has_no_contact() {
    RequestConfirmation done =
        confirmation(
            true,
            delivery("The hospital", List.of("Priya Nair"), priya()),
            delivery("The surgery", List.of(), Respondents.NONE));

    assertThat(done.complete()).isFalse();
    assertThat(done.heading()).isEqualTo("Reminder sent to 1 agency.");
    assertThat(done.lines())
        .extracting(RequestConfirmation.Line::text)
        .containsExactly("The hospital: emailed Priya Nair.");
  }

  @Test
  void claim_no_email_without_a_mail_server() {
    RequestConfirmation done = confirmation(false, delivery("The hospital", List.of(), priya()));

    assertThat(done.complete()).isFalse();
    assertThat(done.note()).startsWith("No emails were sent");
    assertThat(done.lines())
        .extracting(RequestConfirmation.Line::text)
        .containsExactly("The hospital: Priya Nair, 01632 960 412.");
  }

  @Test
  void ask_first_for_a_due_date_only_if_the_policy_sets_none() {
    CaseView open = CasePageFixture.withStep("mk-together", "imrs-returned").advance().view();
    RequestTarget undated =
        RequestTarget.of(open, open.assessment().reviews().get(0), "imrs-returned");
    FormData blank = formData("agencies", "tvp");
    AgencyRequestForm form = new AgencyRequestForm(undated, open.assessment().facts(), blank);

    assertThat(
            rendered(
                "returns/ask.vm", AgencyRequestPage.of(open, form, List.of(), true, List.of())))
        .containsSubsequence("When are the returns due?", "Add a school")
        .doesNotContainPattern("returns due\\?\\s*(<[^>]*>)?\\s*\\(optional");
    assertThat(form.dueDate().error(blank)).isPresent();

    CasePageFixture fixture = CasePageFixture.rapidReview().advance();
    Instant lastDay = LondonTime.startOf(target(fixture.view()).dueDate().orElseThrow());
    CaseView dated = fixture.view(Engine.assess(fixture.caseFile(), CasePageFixture.NOW, lastDay));
    assertThat(target(dated).dueDate()).isPresent();
    assertThat(
            new AgencyRequestForm(target(dated), dated.assessment().facts(), blank)
                .dueDate()
                .error(blank))
        .isEmpty();
  }

  @Test
  void say_that_the_policys_date_has_passed_and_ask_for_one_for_a_new_agency_only() {
    CasePageFixture fixture = CasePageFixture.rapidReview().advance();
    LocalDate policy = target(fixture.view()).dueDate().orElseThrow();
    Instant after = LondonTime.endOf(policy.plusDays(30));
    CaseView view = fixture.view(Engine.assess(fixture.caseFile(), after, after));
    FormData another = formData("agencies", "org-1");
    AgencyRequestForm form =
        new AgencyRequestForm(target(view), view.assessment().facts(), another);

    assertThat(
            rendered(
                "returns/ask.vm", AgencyRequestPage.of(view, form, List.of(), true, List.of())))
        .contains(
            LondonTime.format(policy) + "</strong> has passed",
            "only for the agencies that you are asking now.")
        .doesNotContain("Returns are due on");
    assertThat(form.dueDate().error(another)).isPresent();

    FormData message = formData("words", "Look at March.");
    assertThat(
            new AgencyRequestForm(target(view), view.assessment().facts(), message)
                .dueDate()
                .error(message))
        .isEmpty();
  }

  @Test
  void give_the_time_allowed_if_it_counts_from_the_request() {
    Framework dudley = BundledFrameworks.framework(new PartnershipId("dudley"));
    CaseView view =
        CasePageFixture.of(dudley, dudley.pathway("child-rapid-review").orElseThrow())
            .orElseThrow()
            .advance()
            .view();
    RequestTarget target =
        RequestTarget.of(view, view.assessment().reviews().get(0), "scoping-returned");
    AgencyRequestForm form =
        new AgencyRequestForm(target, view.assessment().facts(), FormData.empty());

    assertThat(
            rendered(
                "returns/ask.vm", AgencyRequestPage.of(view, form, List.of(), true, List.of())))
        .contains("Each return is due 5 working days after the request to that agency.")
        .doesNotContain("Returns are due on");
  }

  private static String requestForm(CaseView view, FieldError... errors) {
    var form = new AgencyRequestForm(target(view), view.assessment().facts(), FormData.empty());
    return rendered(
        "returns/ask.vm", AgencyRequestPage.of(view, form, List.of(), true, List.of(errors)));
  }

  @Test
  void offer_a_field_for_a_reason_only_once_one_is_asked_for() {
    CaseView view = CasePageFixture.rapidReview().advance().view();
    FieldError refusal =
        new AgencyRequestForm(target(view), view.assessment().facts(), FormData.empty())
            .toError(Reason.input("why", "Enter why."));

    assertThat(requestForm(view, refusal)).contains("name=\"why\"");
    assertThat(requestForm(view)).doesNotContain("name=\"why\"");
  }

  @Test
  void show_the_referral_beside_the_message_without_copying_it_in() {
    CaseView view = CasePageFixture.rapidReview().advance().view();

    assertThat(requestForm(view))
        .containsSubsequence(
            "What should agencies know about what happened?",
            "</textarea>",
            "not sent with the request",
            "Invented &lt;b&gt;words");
    assertThat(TermsOfReview.addTo(FormData.empty(), view, target(view)).text("words")).isEmpty();
  }

  @Test
  void start_a_later_request_with_the_message_only_if_every_agency_has_it() {
    CasePageFixture fixture = CasePageFixture.rapidReview().advance();
    RequestTarget target = target(fixture.view());
    Function<Set<String>, String> afterTelling =
        agencies -> {
          CaseView view =
              fixture
                  .with(
                      new AgencyEvent.AgenciesAsked(
                          "review-1",
                          target.stepId(),
                          agencies,
                          Optional.empty(),
                          false,
                          Map.of("words", new Value.Text("A fall."))))
                  .view();
          return TermsOfReview.addTo(FormData.empty(), view, target(view)).text("words");
        };

    assertThat(afterTelling.apply(Set.of(target.asked().iterator().next()))).isEmpty();
    assertThat(afterTelling.apply(target.asked())).isEqualTo("A fall.");
  }

  @Test
  void warn_of_a_mistyped_nhs_number_which_was_accepted() {
    Function<String, CaseView> referred =
        number ->
            CasePageFixture.rapidReview()
                .referredWith(Map.of("nhs-number", new Value.Text(number)))
                .advance()
                .view();
    CaseView mistyped = referred.apply("943 476 5918");

    assertThat(requestForm(mistyped)).contains("its check digit is wrong");
    assertThat(rendered("cases/known.vm", KnownFactsPage.of(mistyped)))
        .contains("its check digit is wrong");
    assertThat(mistyped.referralWarnings(target(mistyped).review()))
        .anyMatch(text -> text.contains("check digit"));
    assertThat(requestForm(referred.apply("943 476 5919"))).doesNotContain("mistyped");
  }

  @ParameterizedTest
  @CsvSource({"Mill School, org-1", "'', schools", "Not Listed Academy, schools"})
  void tick_the_referring_organisation_and_its_category_only_if_none_is_listed(
      String named, String ticked) {
    CaseView view = CasePageFixture.rapidReview().view();
    String category = target(view).review().agency();
    List<JournalEntry> history =
        view.history().stream()
            .map(
                entry ->
                    entry.event() instanceof ReviewEvent.ReviewOpened opened
                        ? entry.withEvent(
                            opened.withAnswers(
                                Map.of(Referrer.ORGANISATION, new Value.Text(named))))
                        : entry)
            .toList();
    Organisation school =
        new Organisation(
            "org-1", category, "Mill School", "", Optional.empty(), Optional.empty(), false);
    var directory =
        new DirectoryView(view.caller(), new Directory(List.of(school), List.of()), Map.of());

    List<AgencyOption.Group> groups =
        new AgencyOptionsBuilder(
                RecordCopy.with(view, "history", history),
                target(view),
                directory,
                List.of(),
                FormData.empty())
            .build();

    assertThat(
            groups.stream()
                .flatMap(
                    group -> Stream.concat(group.agency().stream(), group.organisations().stream()))
                .filter(AgencyOption::selected)
                .map(AgencyOption::value))
        .containsExactly(ticked.replace("schools", category));
  }

  private static CasePageFixture withMother(boolean inDanger) {
    return CasePageFixture.rapidReview()
        .advance()
        .with(
            new FamilyEvent.RelativeAdded(
                "relative-1",
                Map.of(
                    "name", new Value.Text("Ann Reed"),
                    "address", new Value.Text("4 Mill Lane"),
                    "do-not-contact", new Value.YesNo(inDanger),
                    "hide-address", new Value.YesNo(inDanger))));
  }

  @Test
  void warn_the_unit_whose_address_agencies_will_not_see() {
    assertThat(requestForm(withMother(true).view()))
        .contains("Agencies will not see an address for Ann Reed.")
        .contains("anyone who reads the whole case, such as a panel member, still sees it");
    assertThat(requestForm(withMother(false).view())).doesNotContain("will not see an address");
  }

  private static PeopleConcerned.Person motherForAgency(CasePageFixture fixture) {
    PersonId contact = fixture.contactFor(target(fixture.view()).outstanding().iterator().next());
    fixture.declare(contact);
    return PeopleConcerned.of(fixture.seenBy(contact)).adults().get(0);
  }

  @Test
  void name_the_family_as_well_as_the_subject_before_a_nil_return() {
    CaseView view = withMother(false).view();
    ReturnView request =
        ReturnViewFixture.of(view, ReturnViewFixture.agencyStep(view).orElseThrow(), "education");
    var page =
        ReturnController.NilReturnPage.of(
            request, new Option("nil", "Nil"), List.of(), UnsentDrafts.NONE);

    assertThat(rendered("returns/nil.vm", page))
        .containsSubsequence("</strong>, and about the family below.", "Ann Reed");
  }

  @Test
  void show_an_agency_a_mark_and_that_an_address_is_withheld() {
    PeopleConcerned.Person marked = motherForAgency(withMother(true));
    PeopleConcerned.Person unmarked = motherForAgency(withMother(false));

    assertThat(List.of(marked.member().doNotContact(), unmarked.member().doNotContact()))
        .containsExactly(true, false);
    assertThat(marked.description()).contains("Address withheld").doesNotContain("Mill");
    assertThat(unmarked.description()).contains("4 Mill Lane").doesNotContain("withheld");
  }
}
