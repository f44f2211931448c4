package org.candour.web.reviews.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;
import static org.candour.web.TestPageRenderer.unindented;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reviews.actions.ActionExport;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ImportedAction;
import org.candour.application.reviews.actions.ListedAction;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent.ReportSectionSaved;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.TimeRequest;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of actions after reviews")
class ActionPagesTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 16);
  private static final LocalDate LAST = LocalDate.of(2026, 3, 30);

  /** Finds a case whose review has a notifying duty directly after a step. */
  private static CasePageFixture scenes() {
    return CasePageFixture.first(casePageFixture -> from(casePageFixture).isPresent());
  }

  private static Optional<String> from(CasePageFixture scenes) {
    return scenes.type.steps().stream()
        .filter(step -> step instanceof Step.Obligation duty && !duty.recipients().isEmpty())
        .flatMap(step -> step.guard().prerequisites())
        .map(after -> after.step())
        .findFirst();
  }

  private static CaseView planned(boolean done, JournalEvent... later) {
    CasePageFixture scenes = scenes();
    scenes.with(
        new Recommended(
            "recommendation-1",
            "review-1",
            from(scenes),
            Map.of(Recommended.TEXT, new Value.Text("Tell <each other> sooner."))),
        new ActionAgreed(
            "action-1",
            "review-1",
            Optional.empty(),
            Optional.of("recommendation-1"),
            scenes.framework.agencies().keySet().iterator().next(),
            Optional.empty(),
            LAST,
            Map.of(
                ActionAgreed.TEXT,
                new Value.Text("=1+1 & ring <them>."),
                ActionAgreed.MEASURE,
                new Value.Text("Ten calls."))));
    if (done) {
      scenes.with(
          new ActionReported(
              "action-1",
              ActionReported.Progress.DONE,
              Map.of(ActionReported.TEXT, new Value.Text("14 calls in May."))));
    }
    scenes.with(later);
    return scenes.view();
  }

  static ActionView action(CaseView view) {
    return new ActionView(
        view.caller(),
        view.reference(),
        false,
        true,
        view.assessment().plan().actions().get(0),
        "The police",
        Optional.empty(),
        Optional.of("Tell <each other> sooner."),
        List.of("Rapid review"),
        List.of("Figures.xlsx"),
        view.assessment().plan().actions().get(0).state().isOpen(),
        Map.of(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void lead_from_an_empty_plan_to_the_recommendations_in_the_report() {
    CaseView view = CasePageFixture.first(scenes -> scenes.type.report().isPresent()).view();
    String html =
        rendered(
            "actions/plan.vm",
            ActionPlanPage.of(view, List.of(), Optional.empty(), Optional.empty(), TODAY));
    assertTrue(html.contains("/reviews/review-1/report\""), html);
    assertTrue(html.contains("The action plan is empty."), html);
  }

  @Test
  void give_the_words_of_a_recommendation_adopted_by_number_only_to_a_reader_of_the_report() {
    String words = "Hannah Frost says that notices should be shared.";
    String reference =
        "See recommendation 1 in the report. It is not repeated here, because it may identify someone or quote restricted words.";
    CasePageFixture fixture = CasePageFixture.rapidReview();
    var report = fixture.type.report().orElseThrow();
    var section = report.sections().stream().filter(report::listsRecommendations).findFirst();
    CaseView view =
        fixture
            .with(
                new ReportSectionSaved(
                    "review-1",
                    section.orElseThrow().id(),
                    Map.of(ReportSectionSaved.RECOMMENDATION + 1, new Value.Text(words))))
            .with(
                new Recommended(
                    "recommendation-1",
                    "review-1",
                    Optional.empty(),
                    Map.of(
                        Recommended.TEXT,
                        new Value.Text(reference),
                        Recommended.FROM_REPORT,
                        new Value.YesNo(true))))
            .view();
    CaseView limited =
        RecordCopy.with(
            view,
            "restrictions",
            RecordCopy.with(view.restrictions(), "limited", Set.of("review-1")));

    assertThat(recommendationPages(view)).allSatisfy(html -> assertThat(html).contains(words));
    assertThat(recommendationPages(limited))
        .allSatisfy(
            html -> assertThat(html).contains("See recommendation 1").doesNotContain(words));
  }

  private static List<String> recommendationPages(CaseView view) {
    var made = view.assessment().plan().recommendations().get(0);
    return List.of(
        rendered(
            "actions/plan.vm",
            ActionPlanPage.of(view, List.of(), Optional.empty(), Optional.empty(), TODAY)),
        TestPageRenderer.html(new ResponseForm(view, made).flow().show()),
        AddActionsPage.of(view, List.of(), List.of(), formData()).recommendations().get(0).label());
  }

  @Test
  void show_each_recommendation_above_its_actions_and_who_is_told_by_the_policy() {
    CaseView view = planned(true);
    String html =
        rendered(
            "actions/plan.vm",
            ActionPlanPage.of(
                view, List.of(action(view)), Optional.empty(), Optional.empty(), TODAY));
    assertTrue(html.contains("Tell &lt;each other&gt; sooner."), html);
    assertTrue(html.contains("<strong>Impact:</strong> 14 calls in May."), html);
    assertTrue(html.contains("Who must be notified"), html);
    assertTrue(html.contains("Measure: Ten calls."), html);
    assertTrue(html.contains("Action planned<") && !html.contains("Accepted"), html);
  }

  @Test
  void let_an_owner_report_and_the_business_unit_accept() {
    CaseView open = planned(false);
    String html =
        rendered(
            "actions/action.vm", ActionPage.of(action(open), List.of(), Optional.empty(), TODAY));
    assertTrue(unindented(html).contains(">Progress<"), html);
    assertTrue(html.contains("Not started"), html);
    assertTrue(html.contains("Figures.xlsx"), html);
    assertFalse(html.contains("Sign off this action"), html);
    String done =
        rendered(
            "actions/action.vm",
            ActionPage.of(action(planned(true)), List.of(), Optional.empty(), TODAY));
    assertFalse(unindented(done).contains(">Progress<"), done);
    assertTrue(done.contains("Sign off this action"), done);
  }

  @Test
  void tell_an_outside_owner_whom_to_ring_and_let_them_ask_for_more_time() {
    ActionView unit = action(planned(false));
    Caller caller = unit.caller();
    ActionView own =
        new ActionView(
            new Caller(
                caller.user(),
                "Hannah Voss",
                List.of(),
                Set.of(unit.action().agency()),
                false,
                false,
                caller.framework()),
            unit.reference(),
            false,
            false,
            unit.action(),
            unit.owner(),
            Optional.empty(),
            Optional.empty(),
            unit.origin(),
            List.of(),
            true,
            Map.of(),
            Optional.empty(),
            Optional.empty());
    var contact =
        new BusinessUnitContact.WithAddress(
            new BusinessUnitContact("Grace Field", "business manager", Optional.of("01632 960118")),
            Optional.of("unit@example.org"));

    assertThat(
            rendered(
                "actions/action.vm", ActionPage.of(own, List.of(), Optional.of(contact), TODAY)))
        .contains("tel:01632960118", "Grace Field at unit@example.org", "/actions/1/more-time")
        .doesNotContain("Attach evidence");
    assertThat(
            rendered("actions/action.vm", ActionPage.of(unit, List.of(), Optional.empty(), TODAY)))
        .contains("Attach evidence")
        .doesNotContain("/more-time");
    assertThat(TestPageRenderer.html(new ActionTimeForms(own, TODAY).request().show()))
        .contains("Your action is due on 30 March 2026", "When can you complete it by?");
  }

  @Test
  void agree_to_more_time_by_changing_the_action() {
    CaseView view = planned(false);
    ActionTimeForms forms = new ActionTimeForms(action(view), TODAY);
    TimeRequest request =
        new TimeRequest(
            LAST.plusDays(7),
            TODAY,
            new Value.Text("Our <trainer> is away."),
            TimeRequest.State.PENDING,
            Optional.empty());

    assertThat(TestPageRenderer.html(forms.answer(view, request).show()))
        .contains("Our &lt;trainer&gt; is away.", "Agree to Monday 6 April", "ring &lt;them&gt;.");
    assertThat(forms.answerCommand(FormData.empty().with("answer", "agree"), request))
        .isInstanceOfSatisfying(
            ActionCommand.ChangeAction.class,
            change -> {
              assertThat(change.dueOn()).isEqualTo(request.until());
              assertThat(change.reason()).isEmpty();
            });
    assertThat(forms.answerCommand(FormData.empty().with("answer", "decline"), request))
        .isInstanceOf(ActionCommand.DeclineActionTime.class);
  }

  private static ImportedAction imported(Caller caller, String agency) {
    Optional<LocalDate> none = Optional.empty();
    PastItem item =
        new PastItem(
            "a",
            PastItem.Kind.ACTION,
            "",
            "",
            "Brief <all>.",
            List.of(),
            false,
            new PastItem.Progress(
                agency, PastItem.Progress.NONE.status(), none, none, Optional.empty(), none),
            PastItem.OWNER_LABEL + ": Both councils",
            "");
    PastReview past =
        new PastReview(
            "p",
            "OLD 1",
            "",
            "",
            "",
            new PastReview.Dates(TODAY, none, none, none, none, none),
            List.of(),
            "",
            "",
            TODAY,
            List.of(item));
    return new ImportedAction(caller, past, item);
  }

  @Test
  void show_an_imported_action_in_the_plan_the_list_and_the_spreadsheet() throws Exception {
    CaseView view = planned(true);
    ImportedAction imported = imported(view.caller(), "");
    List<ListedAction> rows = List.of(imported, action(view));

    String plan =
        rendered(
            "actions/plan.vm",
            ActionPlanPage.of(
                view, List.of(), Optional.of(imported.review()), Optional.empty(), TODAY));
    assertTrue(plan.contains("Both councils, no due date"), plan);
    String list =
        rendered(
            "actions/actions.vm",
            ActionsPage.of(
                ListRows.Page.of(rows, 1, 50),
                view.caller(),
                ActionSearchCriteria.open(),
                TODAY,
                List.of()));
    assertTrue(
        list.contains("Brief &lt;all&gt;.")
            && list.contains("Imported action, OLD 1")
            && list.contains(">30 Mar<"),
        list);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SpreadsheetWriter.write(file, new ActionExport(rows, TODAY));
    Sheet table = TableReader.read(file.toByteArray()).sheets().get(0);
    assertEquals("Both councils", table.rows().get(1).cells().get(5).text());
  }

  @Test
  void list_them_and_print_them_for_a_board() {
    CaseView view = planned(true);
    ActionSearchCriteria criteria = new ActionSearchCriteria("", "", ProgressFilter.ALL, "");
    String list =
        rendered(
            "actions/actions.vm",
            ActionsPage.of(
                new ListRows.Page<>(List.of(action(view)), 1, 50, 1),
                view.caller(),
                criteria,
                TODAY,
                List.of(new Total(Measure.ACTIONS_OVERDUE, 7))));
    assertTrue(list.contains("Actions overdue in the whole partnership: 7"), list);

    assertTrue(list.contains("Awaiting sign-off"), list);
  }

  @Test
  void filter_by_no_organisation_that_the_reader_has_no_reason_to_know() {
    assertEquals(List.of("own", "owner"), organisationsInFilter(false));
    assertEquals(List.of("own", "owner", "home"), organisationsInFilter(true));
  }

  private static List<String> organisationsInFilter(boolean inBusinessUnit) {
    CaseView view = scenes().view();
    List<String> ids = List.of("own", "owner", "home");
    Framework framework =
        view.framework()
            .withOrganisations(
                ids.stream()
                    .map(id -> new Agency(id, id, Set.of(), Optional.empty(), Optional.of("")))
                    .toList());
    Caller caller =
        new Caller(
            view.caller().user(), "Jo", List.of(), Set.of("own"), inBusinessUnit, false, framework);
    List<ListedAction> rows = List.of(imported(caller, "owner"));
    return ActionsPage.of(
            ListRows.Page.of(rows, 1, 50), caller, ActionSearchCriteria.open(), TODAY, List.of())
        .agencies()
        .stream()
        .map(Option::id)
        .filter(ids::contains)
        .toList();
  }

  @Test
  void offer_to_allow_the_restricted_words_that_an_action_quotes() {
    FormData data =
        formData("what-1", "She fears him.", "owner-1", "police/mo")
            .with("by-1", LocalDate.of(2026, 3, 30));
    Reason quotes =
        new Reason(
            Reason.Kind.INPUT,
            "This quotes a restricted answer.",
            Optional.empty(),
            Optional.empty(),
            Optional.of("what"),
            Optional.of("AL-1"));

    String html =
        TestPageRenderer.refused(AddActionsForm.flow(planned(false), List::of, data), data, quotes);

    assertTrue(html.contains("/cases/AL-1/access#protections\""), html);
    assertTrue(html.contains("Allow these words"), html);
    assertTrue(html.contains("She fears him.</textarea>"), html);
  }

  @Test
  void fold_away_the_box_for_a_new_recommendation_once_one_is_chosen() {
    FormData chosen = FormData.empty().with("recommendation", "recommendation-1");
    FormFlow flow = AddActionsForm.flow(planned(false), List::of, chosen);

    assertThat(TestPageRenderer.html(flow.show(chosen)))
        .contains("Add a new recommendation instead", "name=\"recommends\"");
    assertThat(TestPageRenderer.html(flow.show(FormData.empty())))
        .contains("name=\"recommends\"")
        .doesNotContain("Add a new recommendation instead");
  }

  @Test
  void take_several_actions_at_once_and_say_what_is_missing_of_each() {
    FormData formData =
        formData(
                "from",
                "review-1",
                "recommends",
                "Tell each other.",
                "what-1",
                "Ring them.",
                "owner-1",
                "police/mo",
                "what-2",
                "Write it down.")
            .with("by-1", LocalDate.of(2026, 3, 30));
    ActionCommand.AgreeActions command = AddActionsForm.command(formData.with("what-2", ""));
    assertEquals("review-1", command.review());
    assertEquals("police", command.actions().get(0).agency());
    assertEquals("mo", command.actions().get(0).person().orElseThrow().value());
    CaseView view = planned(false);
    String html =
        TestPageRenderer.submitted(AddActionsForm.flow(view, List::of, formData), formData);
    assertEquals(
        List.of("owner-2", "by-2"),
        Pattern.compile("id=\"([\\w-]+)-error\"")
            .matcher(html)
            .results()
            .map(error -> error.group(1))
            .toList());
    assertTrue(html.contains("Select an owner"), html);
    assertTrue(html.contains("type=\"hidden\" name=\"from\""), html);
    assertTrue(html.contains("Write it down.</textarea>"), html);
  }

  @Test
  void are_a_spreadsheet_in_which_text_stays_text() throws IOException, UnreadableTableException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SpreadsheetWriter.write(file, new ActionExport(List.of(action(planned(true))), TODAY));
    Sheet table = TableReader.read(file.toByteArray()).sheets().get(0);
    List<Cell> cells = table.rows().get(1).cells();
    assertEquals("=1+1 & ring <them>.", cells.get(4).text());
    assertEquals("2026-03-30", cells.get(6).isoDate());
    assertEquals("14 calls in May.", cells.get(9).text());
  }

  private static String planTab(CaseView view) {
    return rendered(
        "actions/plan.vm",
        ActionPlanPage.of(view, List.of(), Optional.empty(), Optional.empty(), TODAY));
  }

  @Test
  void say_how_far_the_actions_of_a_recommendation_have_come() {
    JournalEvent signedOff = new ActionPlanEvent.ActionAnswered("action-1", true, Map.of());
    JournalEvent checked =
        new ActionPlanEvent.ImpactChecked(
            "action-1",
            ActionPlanEvent.ImpactChecked.Result.IMPROVED,
            Optional.empty(),
            Map.of(ActionPlanEvent.ImpactChecked.EVIDENCE, new Value.Text("Ten were read.")));

    assertThat(planTab(planned(true, signedOff)))
        .contains("Action completed<")
        .doesNotContain("Action planned");
    assertThat(planTab(planned(true, signedOff, checked))).contains("Impact checked<");
  }

  @Test
  void give_an_example_of_a_due_date_that_has_not_passed() {
    assertThat(FormView.empty().laterDateHint(Optional.of(LocalDate.of(2031, 11, 30))))
        .isEqualTo("For example, 14 1 2032");
    assertThat(
            TestPageRenderer.html(
                AddActionsForm.flow(planned(false), List::of, FormData.empty()).show()))
        .contains("Due date")
        .doesNotContain("14 1 2026");
  }
}
