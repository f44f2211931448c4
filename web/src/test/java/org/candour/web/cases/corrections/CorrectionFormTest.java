package org.candour.web.cases.corrections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.Sample;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.cases.FlowErrors;
import org.candour.web.cases.steps.SkippedWorkFixture;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The form that corrects an entry")
class CorrectionFormTest {

  private static Optional<CorrectionForm> form(CaseView view, JournalEntry entry, String... pairs) {
    return CorrectionForm.of(view, entry.sequence(), TestPageRenderer.formData(pairs));
  }

  private static String render(CorrectionForm form) {
    return TestPageRenderer.submitted(form.flow(), form.formData());
  }

  private static List<FieldError> errors(CorrectionForm form) {
    return FlowErrors.of(form.flow(), form.formData());
  }

  @Test
  void offers_the_reason_that_a_decision_did_not_give_for_skipped_work() {
    CaseView view =
        SkippedWorkFixture.undecided().with(SkippedWorkFixture.decision("none", Map.of())).view();
    JournalEntry decision = view.history().get(view.history().size() - 1);

    assertThat(render(form(view, decision).orElseThrow()))
        .contains("value=\"why-not-needed-visit\"", "Why was “Visit the school” not needed?");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void is_there_for_every_answer_of_every_entry(CasePageFixture scenes) {
    CaseView view = scenes.advance().view();
    for (JournalEntry entry : view.history()) {
      form(view, entry)
          .ifPresent(
              form -> {
                assertTrue(render(form).contains("Choose what was wrong"));
                for (String id :
                    Sample.ends(entry.event().answers().keySet().stream().sorted()).toList()) {
                  CorrectionForm correctionForm =
                      form(view, entry, "field", id).orElseThrow().prefilled();
                  String html = render(correctionForm);
                  assertTrue(html.contains("value-" + id), html);
                  assertTrue(html.contains("different from the current one"), id + " in " + html);
                }
              });
    }
  }

  @Test
  void does_not_withdraw_the_opening_of_a_review() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    CaseView view = scenes.view();
    JournalEntry opening = entry(view, ReviewEvent.ReviewOpened.class);
    CorrectionForm form = form(view, opening, "field", "withdrawn").orElseThrow();
    assertFalse(form.withdraws());
    assertEquals(1, errors(form).size());
  }

  @Test
  void offers_only_to_withdraw_a_request_for_more_time_as_the_engine_allows() {
    CaseView view = CasePageFixture.any().view();
    JournalEvent asked =
        new ReturnEvent.MoreTimeRequested(
            "review-1",
            "returns",
            "police",
            java.time.LocalDate.of(2026, 3, 9),
            Map.of("reason", new Value.Text("Our records are archived.")));
    CorrectableEntry entry =
        new CorrectableEntry(view, entry(view, ReviewEvent.ReviewOpened.class).withEvent(asked));

    assertThat(List.of("reason", "happened", "withdrawn"))
        .filteredOn(
            field -> {
              FormData chosen = TestPageRenderer.formData("field", field);
              return new CorrectionForm(view, entry, chosen).selection().find(chosen).isPresent();
            })
        .containsExactly("withdrawn");
  }

  @Test
  void moves_when_it_happened() {
    CasePageFixture scenes = CasePageFixture.any();
    CaseView view = scenes.view();
    JournalEntry opening = entry(view, ReviewEvent.ReviewOpened.class);
    CorrectionForm form =
        form(
                view,
                opening,
                "field",
                "happened",
                "when-day",
                "27",
                "when-month",
                "2",
                "when-year",
                "2026")
            .orElseThrow();
    assertEquals(List.of(), errors(form));
    assertEquals(
        new CorrectionCommand.Correct(opening.sequence(), "happened", day("2026-02-27")),
        form.command());
    assertTrue(render(form).contains("27 February 2026"));
  }

  @Test
  void is_unavailable_for_an_entry_that_another_user_recorded() {
    CasePageFixture scenes = CasePageFixture.any();
    CaseView view = scenes.view();
    TenantUser somebody = new TenantUser(scenes.framework.partnership(), new PersonId("somebody"));
    Caller other = RecordCopy.with(scenes.caller(PrimaryRole.MEMBER), "user", somebody);
    JournalEntry opening = entry(view, ReviewEvent.ReviewOpened.class);
    assertTrue(form(view, opening).isPresent());
    assertTrue(form(scenes.view(other), opening).isEmpty());
  }

  private static JournalEntry entry(CaseView view, Class<?> what) {
    return view.history().stream()
        .filter(e -> what.isInstance(e.event()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void warns_before_and_after_withdrawing_a_decision_that_later_entries_depend_on() {
    CasePageFixture scenes = CasePageFixture.withStep("stockport", "chair-decision").advance();

    scenes.decide("panel-decision", "scr-consideration");
    scenes.decide("service-director-recommendation", "scr-required");
    String later = scenes.type.step("service-director-recommendation").orElseThrow().doneName();
    JournalEntry decision = entry(scenes.view(), DecisionEvent.DecisionMade.class);
    CorrectionForm form = form(scenes.view(), decision, "field", "withdrawn").orElseThrow();

    assertThat(form.describeEntry().dependents()).containsExactly(later);
    assertThat(render(form)).contains("Later entries depend on this one");
    assertThat(notices(scenes)).doesNotContain("a decision that was withdrawn");

    scenes.with(
        new Corrected(
            decision.sequence(),
            Corrected.WITHDRAWN,
            Map.of(Corrected.WITHDRAWN, new Value.YesNo(true))));
    assertThat(notices(scenes)).contains(later + "” relates to a decision that was withdrawn");

    scenes.decide("panel-decision", "scr-consideration");
    assertThat(notices(scenes)).doesNotContain("a decision that was withdrawn");
  }

  private static String notices(CasePageFixture scenes) {
    return new CaseNotices(scenes.view(), "/case").links().toString();
  }

  @Test
  void a_finding_can_be_withdrawn_but_keeps_its_date() {
    CaseView view = CasePageFixture.any().view();
    JournalEntry opening = entry(view, ReviewEvent.ReviewOpened.class);
    JournalEvent recorded = new LearningEvent.FindingRecorded("review-1", "finding-1", Map.of());
    CorrectableEntry finding =
        new CorrectableEntry(
            view,
            new JournalEntry(
                opening.subject(), 99, opening.metadata(), recorded, opening.verdict()));

    assertTrue(new CorrectableEntry(view, opening).mayChangeTime());
    assertFalse(finding.mayChangeTime());
    assertTrue(finding.mayBeWithdrawn());
  }

  @Test
  void says_which_attachments_of_a_withdrawn_email_stay_in_the_papers() {
    CasePageFixture scenes = CasePageFixture.any();
    scenes.with(new LogEvent.LogEntryAdded(Map.of(LogEvent.FROM, new Value.Text("Sam"))));
    JournalEntry email = entry(scenes.view(), LogEvent.LogEntryAdded.class);
    AttachedFile file = new AttachedFile("a", "text/plain", 1, "", Optional.empty());
    scenes.with(
        new LogEvent.LogFileAttached(email.sequence(), false, file, named("Statement.txt")),
        new LogEvent.LogFileAttached(email.sequence(), false, file, named("Rota.txt")));
    assertThat(withdrawal(scenes, email)).doesNotContain("case’s papers");

    scenes.with(
        new FileEvent.FileAttached(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            file,
            named("Statement.txt"),
            Optional.empty()));
    assertThat(withdrawal(scenes, email))
        .contains("The copy of “Statement.txt” will stay in the case’s papers")
        .doesNotContain("“Rota.txt”");

    scenes.with(
        new Corrected(
            entry(scenes.view(), FileEvent.FileAttached.class).sequence(),
            Corrected.WITHDRAWN,
            Map.of(Corrected.WITHDRAWN, new Value.YesNo(true))));
    assertThat(withdrawal(scenes, email)).doesNotContain("case’s papers");
  }

  private static Map<String, Value> named(String name) {
    return Map.of(
        AttachedFile.NAME, new Value.Text(name), AttachedFile.HASH, new Value.Text("of " + name));
  }

  private static String withdrawal(CasePageFixture scenes, JournalEntry entry) {
    return render(form(scenes.view(), entry, "field", "withdrawn").orElseThrow());
  }
}
