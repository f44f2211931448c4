package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;

import jakarta.ws.rs.core.Response;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.work.home.CaseTaskList;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.cases.StepRow;
import org.candour.web.cases.overview.CaseOverviewBuilder;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A referral that goes to another type of review")
class JoinedReviewsTest {
  private static final String ACCOUNT = "She was found alone.";
  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();
  private final ReferralDesk desk = new ReferralDesk(installation);
  private String referral;

  @BeforeEach
  void isReceivedAndWaits() {
    desk.changePolicy(
        "\nfacts:",
        "\nfacts:\n  serious: { name: It was serious, takes: yes or no }",
        "\nreviews:",
        """

        reviews:
          local:
            name: Local look
            concept: local review
            rule: NS-G-01
            tests: { harm: { name: Serious harm, rule: NS-G-01, strength: must meet, fact: serious } }
            referral: { rule: NS-G-01, asks: { where: { name: Where?, takes: short text, rule: NS-G-01 } } }
            steps:
              returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, asks: { known: { name: What is known?, takes: text, rule: NS-G-01 } } }
              decide: { decision: What next, who: manager, rule: NS-G-01, asks: { serious: { rule: NS-G-01 } }, options: { none: No review, hold: { name: Hold a review, counts as: learning-review } }, if they disagree: not set }
              open: { duty: Full review opened, task: Open the full review, who: manager, after: [{ decide: hold }], rule: NS-G-01, done by opening: full, decided as: go }
          assured:
            name: Assured review
            concept: local review
            rule: NS-G-01
            referral:
              rule: NS-G-01
              asks:
                assured-by: { name: Who assured it?, one of: { lead: The lead, nobody: No one yet }, personal: no, must be: [lead], rule: NS-Z-01, says: A lead assures each referral., cites: Handbook, level: refuse }
                assurer: { name: What is their name?, takes: short text, means: something else, rule: NS-G-01 }
                serious: { rule: NS-Z-01, must be: yes }
            steps:
              write: { duty: Report written, who: manager, rule: NS-G-01 }
          told:
            name: Told review
            concept: local review
            rule: NS-G-01
            referral: { rule: NS-G-01, asks: { story: { name: Tell us, takes: text, means: account of what happened, rule: NS-G-01 }, what-happened: { name: What happened next?, takes: text, means: something else } } }
            steps:
              write: { duty: Report written, who: manager, rule: NS-G-01 }
          full:
            name: Full review
            concept: learning review
            rule: NS-G-01
            referral: { rule: NS-G-01, asks: { need: { name: Why is it needed?, takes: text, rule: NS-G-01 } } }
            steps:
              scope: { decision: Scope, who: director, rule: NS-G-01, options: { go: Go ahead, stop: Stop }, if they disagree: not set }
              hold: { duty: Held, who: director, after: [{ scope: go }], rule: NS-G-01 }
        """);
    referral = done(desk.send(desk.answers(ACCOUNT).with("policy", "2"))).reference();
    desk.clock.set(desk.clock.instant().plus(Duration.ofDays(9)));
  }

  private Outcome<PublicReferralView> acceptAs(String type) {
    return desk.execute(
        "mo",
        new PublicReferralCommand.AcceptReferral(
            referral, Optional.empty(), Optional.of(type), Map.of()));
  }

  @Test
  void is_accepted_as_the_type_that_the_manager_chooses_with_its_date_and_answers() {
    var page = new ReceivedReferralPage(desk.view("mo", referral), List.of(), true);
    assertThat(
            RenderedPages.html(
                FormFlow.of(
                        form ->
                            new FormPage(
                                "cases/referral/received.vm", Page.plain("Referral"), page))
                    .show()))
        .contains("name=\"accept-as\"", "Local look");
    assertThat(acceptAs("unknown").toString()).contains("Select one of your own types of review");

    CaseView view = desk.caseOf(acceptAs("local"));

    ReviewStatus review = view.assessment().reviews().get(0);
    assertThat(review.type().id()).isEqualTo("local");
    assertThat(review.opened().start()).isEqualTo(ReferralDesk.START);
    assertThat(view.history().toString()).contains(ACCOUNT);
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private Response accept(FormData data) {
    var page =
        new ReceivedReferralController() {
          {
            caseService = desk.casework.cases();
          }

          @Override
          protected TenantUser user() {
            return desk.user("mo");
          }
        };
    page.referral = referral;
    page.inbox = desk.casework.referralInbox();
    page.listService = desk.casework.lists();
    page.email =
        new EmailAvailability(
            (Config)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Config.class},
                    (config, method, arguments) -> Optional.empty()));
    return page.submit(data.with("do", "accept").with("agency", "council"));
  }

  @Test
  void is_accepted_once_the_manager_answers_what_the_chosen_type_requires() {
    FormData chosen = FormData.empty().with("accept-as", "assured");
    assertThat(RenderedPages.html(accept(chosen)))
        .contains("name=\"accept-answer-assured-by\"", "href=\"#accept-answer-assured-by\"")
        .doesNotContain("href=\"#accept-answer-assurer\"");

    FormData typed =
        chosen.with("accept-answer-assurer", "Ann Lee").with("accept-answer-serious", "yes");
    assertThat(RenderedPages.html(accept(typed.with("accept-answer-assured-by", "nobody"))))
        .contains("A lead assures each referral.", "value=\"Ann Lee\"");

    assertThat(accept(typed.with("accept-answer-assured-by", "lead")).getStatus()).isEqualTo(303);
    CaseView view =
        desk.view(desk.user("mo"), desk.view("mo", referral).caseReference().orElseThrow());
    assertThat(view.assessment().reviews().get(0).opened().start()).isEqualTo(ReferralDesk.START);
    assertThat(view.assessment().facts().of("serious").open()).isEqualTo(new Value.YesNo(true));
    assertThat(SentReferral.of(view.referrals().all().get(0)).parts().toString())
        .contains(ACCOUNT, "Ann Lee");
  }

  @Test
  void does_not_let_the_manager_replace_what_the_referrer_answered() {
    var command =
        new PublicReferralCommand.AcceptReferral(
            referral,
            Optional.empty(),
            Optional.of("told"),
            Map.of("story", new Value.Text("Nothing.")));
    assertThat(desk.execute("mo", command).toString())
        .contains("is not a required question that the referral leaves open");
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private Response confirmOpening(String caseReference) {
    return new AnotherReviewController() {
      {
        caseService = desk.casework.cases();
        reference = caseReference;
      }

      @Override
      protected TenantUser user() {
        return desk.user("mo");
      }

      @Override
      protected CaseView openCase() {
        return desk.view(user(), caseReference);
      }
    }.openDecided("full", FormData.empty());
  }

  @Test
  void opens_the_next_review_from_its_page_only_once_and_only_after_the_decision() {
    TenantUser mo = desk.user("mo");
    String reference = desk.caseOf(acceptAs("local")).reference();
    assertThat(confirmOpening(reference).getStatus()).isEqualTo(303);
    assertThat(desk.view(mo, reference).assessment().reviews()).hasSize(1);

    desk.onCase(
        mo, reference, new DecisionCommand.Decide("review-1", "decide", "hold", serious(true)));
    assertThat(confirmOpening(reference).getStatus()).isEqualTo(303);
    assertThat(confirmOpening(reference).getStatus()).isEqualTo(303);

    List<ReviewStatus> reviews = desk.view(mo, reference).assessment().reviews();
    assertThat(reviews).hasSize(2).noneMatch(ReviewStatus::isSetAside);
    assertThat(reviews.get(0).step("open").orElseThrow().isDone()).isTrue();
    assertThat(reviews.get(1).step("scope").orElseThrow().outcome()).contains("go");
  }

  private static Map<String, Value> serious(boolean answer) {
    return Map.of("serious", new Value.YesNo(answer));
  }

  private static String outcome(CaseView view, String review) {
    ReturnsPageBuilder returns = new ReturnsPageBuilder(view, Map.of(), Map.of(), true);
    return new CaseOverviewBuilder(view)
        .page(true, review, returns, Optional.empty())
        .outcome()
        .toString();
  }

  @Test
  void keeps_its_decider_and_its_date_in_the_next_review() {
    TenantUser mo = desk.user("mo");
    String reference = desk.caseOf(acceptAs("local")).reference();
    desk.onCase(
        mo, reference, new DecisionCommand.Decide("review-1", "decide", "hold", serious(true)));
    desk.onCase(mo, reference, new ReviewCommand.OpenReview("full", "", Map.of(), Map.of()));

    assertThat(outcome(desk.view(mo, reference), "review-2"))
        .contains("Manager.")
        .doesNotContain("Director", "against the policy");
    assertThat(desk.casework.boardOverview().log(mo, Optional.empty()).orElseThrow().entries())
        .extracting(entry -> entry.cells().get(ReviewLog.COLUMNS.indexOf("Received")))
        .hasSize(2)
        .containsOnly(LondonTime.dayOf(ReferralDesk.START));
  }

  @Test
  void counts_the_next_review_from_the_decision_even_if_it_is_opened_later_with_a_form() {
    TenantUser mo = desk.user("mo");
    String reference = desk.caseOf(acceptAs("local")).reference();
    Instant decided = desk.clock.instant();
    desk.onCase(
        mo, reference, new DecisionCommand.Decide("review-1", "decide", "hold", serious(true)));
    desk.clock.set(decided.plus(Duration.ofDays(20)));

    desk.onCase(
        mo,
        reference,
        new ReviewCommand.OpenReview(
            "full", "council", Map.of(), Map.of("need", new Value.Text("To learn."))));
    desk.onCase(
        mo,
        reference,
        new ReviewCommand.OpenReview(
            "appraisal", "council", Map.of(), Map.of(), Optional.of(Set.of())));

    assertThat(desk.view(mo, reference).assessment().reviews())
        .extracting(review -> review.opened().start())
        .containsExactly(ReferralDesk.START, decided, desk.clock.instant());
  }

  @Test
  void shows_a_decision_against_a_criterion_on_the_overview() {
    TenantUser mo = desk.user("mo");
    String reference = desk.caseOf(acceptAs("local")).reference();
    desk.onCase(
        mo, reference, new DecisionCommand.Decide("review-1", "decide", "hold", serious(false)));

    assertThat(outcome(desk.view(mo, reference), "review-1"))
        .contains("against the policy", "“Serious harm”");
  }

  @Test
  void is_shown_as_it_was_sent_although_the_new_type_asks_for_no_account() {
    var sent = desk.view("mo", referral).sent().orElseThrow().parts();

    CaseView view = desk.caseOf(acceptAs("local"));

    ReviewStatus review = view.assessment().reviews().get(0);
    assertThat(ReferralSummary.of(review, view, ""))
        .extracting(ReferralSummary::text)
        .containsExactly(ACCOUNT);
    CaseReferral held = view.referrals().all().get(0);
    assertThat(SentReferral.of(held).parts())
        .filteredOn(part -> part.topic() != SentReferral.Topic.REFERRER)
        .isEqualTo(sent.subList(1, sent.size()));
    assertThat(held.quotable(review.type()))
        .extracting(answer -> answer.value().displayText())
        .containsExactly(ACCOUNT);
  }

  @Test
  void keeps_its_date_if_the_review_is_replaced_by_the_type_that_was_asked_for() {
    TenantUser mo = desk.user("mo");
    CaseView view = desk.caseOf(acceptAs("local"));
    String agency = view.assessment().reviews().get(0).agency();

    desk.onCase(
        mo,
        view.reference(),
        new ReviewCommand.OpenReview(
            "appraisal", agency, Map.of(), Map.of(), Optional.of(Set.of("review-1"))));

    assertThat(desk.view(mo, view.reference()).assessment().reviews().get(1).opened().start())
        .isEqualTo(ReferralDesk.START);
  }

  @Test
  void has_a_note_of_the_change_of_type_only_if_there_was_one() {
    assertThat(desk.caseOf(acceptAs("local")).history().toString())
        .contains("It was accepted as “Local look”, which asks different questions.")
        .doesNotContain("The policy changed");

    referral = done(desk.send(desk.answers("A fall.").with("policy", "2"))).reference();
    assertThat(desk.caseOf(acceptAs("appraisal")).history().toString())
        .doesNotContain("It was accepted as");
  }

  @Test
  void gives_its_account_to_the_question_with_that_meaning_and_not_to_one_with_its_id() {
    CaseView view = desk.caseOf(acceptAs("told"));

    assertThat(view.history())
        .filteredOn(entry -> entry.event() instanceof ReviewOpened)
        .singleElement()
        .satisfies(
            opening -> {
              assertThat(opening.event().textOf("story")).isEqualTo(ACCOUNT);
              assertThat(opening.event().answers()).doesNotContainKey("what-happened");
            });
    assertThat(SentReferral.of(view.referrals().all().get(0)).parts().toString())
        .containsOnlyOnce(ACCOUNT)
        .doesNotContain("Tell us");
  }

  @Test
  void opens_the_next_review_with_no_form_and_shows_its_readers_the_returns_and_decision() {
    TenantUser mo = desk.user("mo");
    CaseView view = desk.caseOf(acceptAs("local"));
    String reference = view.reference();
    assertThat(DecidedOpeningPage.of(view, "full")).isEmpty();
    desk.onCase(mo, reference, new AgencyCommand.NameAgencies("review-1", Set.of("council")));
    Map<String, Value> known = Map.of("known", new Value.Text("Two visits."));
    desk.onCase(
        mo,
        reference,
        new ProgressCommand.DoStep(
            "review-1", "returns", Optional.of("council"), Optional.empty(), known));
    desk.onCase(
        mo, reference, new DecisionCommand.Decide("review-1", "decide", "hold", serious(true)));
    view = desk.view(mo, reference);
    assertThat(
            RenderedPages.html(DecidedOpeningPage.of(view, "full").orElseThrow().flow(view).show()))
        .contains("Open the full review", "Open the review");
    Task opening = CaseTaskList.of(view).rows().get(0).task().orElseThrow();
    assertThat(new CasePageFactory(view).steps().reviews().get(0).steps().rows())
        .as("All tasks and dates has the date of the task")
        .filteredOn(row -> row.name().equals("Open the full review"))
        .extracting(StepRow::due)
        .containsExactly(
            CaseDates.brief(
                opening.lastDay().orElseThrow(), LondonTime.dayOf(view.assessment().about())));
    var open = new ReviewCommand.OpenReview("full", "", Map.of(), Map.of());

    desk.onCase(mo, reference, open);

    CaseView read = desk.view(desk.user("dee"), reference);
    assertThat(read.reads("review-1")).isFalse();
    assertThat(read.history()).anyMatch(entry -> entry.event() instanceof DecisionMade);
    assertThat(read.readsReturnsOf("review-1")).isTrue();
    assertThat(new CaseReturns(read, List.of()).earlier(read.assessment().reviews().get(0)))
        .flatExtracting(ReceivedReturn::answers)
        .extracting(ReceivedReturn.Answer::text)
        .containsExactly("Two visits.");
    assertThat(new CaseReturns(view, List.of()).earlier(view.assessment().reviews().get(0)))
        .isEmpty();
    assertThat(read.referrals().all()).hasSize(1);
    ReviewStatus next = read.assessment().reviews().get(1);
    assertThat(next.step("scope").orElseThrow().outcome()).contains("go");
    assertThat(next.opened().start()).isEqualTo(ReferralDesk.START);
    assertThat(ReferralSummary.of(next, read, "").toString()).contains("Larch House");
  }
}
