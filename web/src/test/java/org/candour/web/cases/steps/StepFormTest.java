package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.stepDone;
import static org.candour.web.TestPageRenderer.inOrder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Offer;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.FlowErrors;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The form for a step")
class StepFormTest {

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void keeps_what_was_typed_and_says_what_is_wrong(CasePageFixture scenes) {
    CaseView view = scenes.advance().view();
    for (Offer offer : view.assessment().reviews().get(0).offers()) {
      if (offer.act() != Offer.Act.PLAN_MEETING) {
        assertThat(render(view, offer)).contains("<form");
        FormData formData = formData(offer);
        String html = TestPageRenderer.submitted(flow(view, offer, formData), formData);
        assertTrue(html.contains("<title>Error: "), html);
        assertTrue(html.contains("value=\"31\""), html);
      }
    }
  }

  @Test
  void shows_the_referral_until_the_review_has_an_outcome() {
    CaseView view = CasePageFixture.withStep("stockport", "chair-decision").advance().view();
    Offer offer = offer(view, each -> each.act() == Offer.Act.DECIDE);
    assertTrue(render(view, offer).contains("What was referred"));
  }

  @Test
  void keeps_the_case_banner_above_its_own_title() {
    CaseView view = CasePageFixture.withStep("stockport", "chair-decision").advance().view();
    Offer offer = offer(view, each -> each.act() == Offer.Act.DECIDE);

    Document page = Jsoup.parse(render(view, offer));

    assertThat(page.select(".cd-identity").text()).contains(view.reference());
    assertThat(page.select("h1").eachText()).containsExactly(offer.label());
  }

  @Test
  void shows_the_policys_guidance() {
    CaseView view = CasePageFixture.withStep("kent", "others-informed").view();
    Offer offer = offer(view, each -> each.step().equals("others-informed"));

    assertTrue(render(view, offer).contains("Do not share case documents."));
  }

  @Test
  void shows_the_recommendation_that_a_decision_answers() {
    CasePageFixture scenes = CasePageFixture.withStep("stockport", "chair-decision").advance();

    scenes.decide("panel-decision", "scr-consideration");
    scenes.decide("service-director-recommendation", "scr-required");
    CaseView view = scenes.view();
    Offer offer =
        offer(view, o -> o.step().equals("chair-decision") && o.act() == Offer.Act.DECIDE);

    assertThat(render(view, offer))
        .contains("recommendation: A Serious Case Review is required")
        .contains("What are the reasons for your recommendation?");
    assertThat(new CasePageFactory(view).latestEvents(6).toString())
        .contains("Recommendation recorded: A Serious Case Review is required");
  }

  @Test
  void tells_an_endorser_who_disagreed_and_why() {
    CasePageFixture scenes = CasePageFixture.withStep("stockport", "panel-decision").advance();
    scenes.decide("panel-decision", "other-form");
    CaseView view = scenes.view();
    var history = view.history().stream().map(StepFormTest::withDissent).toList();
    Offer offer = offer(view, o -> o.step().equals("method-endorsed"));

    assertThat(render(view, offer)).doesNotContain("Who disagreed");
    assertThat(render(RecordCopy.with(view, "history", history), offer))
        .contains("Who disagreed", ": Too soon.");
  }

  private static JournalEntry withDissent(JournalEntry entry) {
    if (!(entry.event() instanceof DecisionEvent.DecisionMade made)) {
      return entry;
    }
    Sitting met = made.sitting().orElseThrow();
    Vote against = new Vote(met.present().get(0).person(), "seat", Ballot.NO);
    var split = RecordCopy.with(made, "sitting", Optional.of(met.voting(List.of(against))));
    return RecordCopy.with(
        entry,
        "event",
        split.withAnswers(Map.of(DecisionEvent.DISSENT, new Value.Text("Too soon."))));
  }

  @Nested
  class To_plan_the_day_of_a_step {
    private final CasePageFixture scenes = CasePageFixture.first(s -> plan(s).isPresent());
    private final CaseView view = scenes.view();
    private final Offer plan = plan(scenes).orElseThrow();

    private final FormData validDay = FormData.empty().with("on", LocalDate.of(2026, 4, 14));

    private List<FieldError> errors(FormData data) {
      return FlowErrors.of(flow(view, plan, data), data);
    }

    @Test
    void asks_for_a_day_and_nothing_else() {
      String html = render(view, plan);
      assertTrue(html.contains("name=\"on-day\""), html);
      assertFalse(html.contains("name=\"until-day\""), html);
    }

    @Test
    void reports_a_missing_or_invalid_date() {
      assertEquals("Enter the day", errors(FormData.empty()).get(0).reason().message());
      assertEquals(
          "The day must be a real date",
          errors(TestPageRenderer.formData("on-day", "31", "on-month", "2", "on-year", "2026"))
              .get(0)
              .reason()
              .message());
    }

    @Test
    void plans_the_day() {
      StepForm form = StepForm.of(view, target(plan), validDay).orElseThrow();
      assertEquals(List.of(), errors(validDay));
      assertEquals(
          new ProgressCommand.PlanStepDate(
              "review-1", plan.step(), new OnDate(LocalDate.of(2026, 4, 14))),
          form.command());
    }

    @Test
    void shows_what_a_rule_says_of_the_day_at_its_field() {
      String html =
          TestPageRenderer.refused(
              flow(view, plan, validDay), validDay, Reason.input("on", "Too early.").about("on"));
      assertTrue(html.contains("href=\"#on\""), html);
    }
  }

  private static Optional<Offer> plan(CasePageFixture scenes) {
    return scenes.view().assessment().reviews().get(0).offers().stream()
        .filter(o -> o.act() == Offer.Act.PLAN_DAY)
        .findFirst();
  }

  private static FormData formData(Offer offer) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle("basis", "report");
    form.putSingle("happened-day", "31");
    form.putSingle("happened-month", "2");
    form.putSingle("happened-year", "2026");
    offer.options().stream().findFirst().ifPresent(o -> form.putSingle("option", o.id()));
    return new FormData(form);
  }

  private static StepForm.Target target(Offer offer) {
    String act = offer.act().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new StepForm.Target("review-1", offer.step(), act);
  }

  private static FormFlow flow(CaseView view, Offer offer, FormData data) {
    return StepForm.of(view, target(offer), data).orElseThrow().flow(NoticePanel::none, List::of);
  }

  private static String render(CaseView view, Offer offer) {
    return TestPageRenderer.html(flow(view, offer, FormData.empty()).show());
  }

  @Test
  void offers_the_business_unit_to_do_now_only_what_the_engine_lets_it_do() {
    List<Boolean> offered = new ArrayList<>();
    for (CasePageFixture scenes : CasePageFixture.partnerships().toList()) {
      CaseView view = scenes.viewAsClerk();
      for (Offer offer : view.assessment().reviews().get(0).offers()) {
        Step step = scenes.type.step(offer.step()).orElseThrow();
        if (offer.act() == Offer.Act.DO && !(step.owner() instanceof Owner.ByAgency)) {
          String html = render(view, offer);
          if (html.contains("When did it happen?")) {
            boolean now = html.contains("if you are doing it now");
            assertThat(now).as("%s: %s", scenes, step.id()).isEqualTo(clerkMayDo(scenes, step));
            assertThat(html.contains("name=\"basis\" value=\"report\"")).isEqualTo(!now);
            offered.add(now);
          }
        }
      }
    }
    assertThat(offered).contains(true, false);
  }

  private static boolean clerkMayDo(CasePageFixture scenes, Step step) {
    Proposal proposal =
        new Proposal(
            List.of(stepDone("review-1", step.id())),
            new AtInstant(CasePageFixture.NOW),
            CasePageFixture.NOW,
            new Actor(new PersonId("clerk"), "Business unit"),
            EntryBasis.ACT,
            Optional.empty());
    return !(Engine.validate(scenes.caseFile(), proposal) instanceof Ruling.Refused refused
        && refused.reasons().stream().anyMatch(reason -> reason.message().contains("can do this")));
  }

  @Test
  void has_the_outcome_and_its_questions_on_one_page_and_requires_only_those_that_apply() {
    CaseView view = CasePageFixture.withStep("mk-together", "national-panel-outcome").view();
    Offer offer =
        offer(
            view, each -> each.step().equals("threshold-agreement") && each.act() == Offer.Act.DO);
    FormData meeting = TestPageRenderer.formData("option", "strategy-meeting");
    FormData panel = TestPageRenderer.formData("option", "panel");

    assertThat(render(view, offer))
        .containsPattern(
            inOrder(
                "strategy-meeting",
                "cd-not-for-1 cd-not-for-3",
                "answer-panel-members",
                "happened-day"));
    assertThat(FlowErrors.of(flow(view, offer, meeting), meeting)).isEmpty();
    assertThat(FlowErrors.of(flow(view, offer, panel), panel))
        .extracting(FieldError::control)
        .containsExactly("answer-panel-members");
  }

  @Test
  void folds_the_date_reason_and_files_away_until_one_of_them_matters() {
    CaseView view = CasePageFixture.withStep("mk-together", "national-panel-outcome").view();
    Offer offer =
        offer(
            view, each -> each.step().equals("threshold-agreement") && each.act() == Offer.Act.DO);
    FormData earlier =
        CommandOptionFields.withBasis(
            TestPageRenderer.formData(
                "happened-day", "31", "happened-month", "2", "happened-year", "2026"),
            LocalDate.of(2026, 3, 16));

    assertThat(render(view, offer))
        .containsPattern(
            inOrder(
                "More: ",
                "happened-day",
                "name=\"why\"",
                "Attach files to this step",
                "</details>"))
        .doesNotContainPattern(" open>\\s*<summary[^>]*><span[^>]*>More: ");
    assertThat(TestPageRenderer.submitted(flow(view, offer, earlier), earlier))
        .containsPattern(" open>\\s*<summary[^>]*><span[^>]*>More: ");
  }

  private static Offer offer(CaseView view, Predicate<Offer> wanted) {
    return view.assessment().reviews().get(0).offers().stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow();
  }
}
