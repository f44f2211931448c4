package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.inOrder;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileConcealment;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.PageEvents;
import org.candour.web.RecordCopy;
import org.candour.web.Sample;
import org.candour.web.StepStatusFixtures;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FieldFingerprints;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages of what agencies are asked")
class ReturnPagesTest {

  private static Optional<StepStatus> step(CaseView view) {
    return view.assessment().reviews().get(0).steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .filter(step -> step.step().questions().stream().anyMatch(ReturnPagesTest::isOnTheForm))
        .findFirst();
  }

  private static boolean isOnTheForm(PathwayQuestion question) {
    return !question.isDocument() && question.field().kind() != FieldKind.CHRONOLOGY;
  }

  private static ReturnView of(CaseView view, Saved... saved) {
    return of(view, step(view).orElseThrow(), saved);
  }

  private static ReturnView of(CaseView view, StepStatus step, Saved... saved) {
    return ReturnViewFixture.of(view, step, "police", saved);
  }

  private static PathwayQuestion narrative(ReturnView view) {
    return view.askedQuestions().stream()
        .filter(question -> question.field().kind() == FieldKind.NARRATIVE)
        .findFirst()
        .orElseThrow();
  }

  private static Saved saved(String field, String text) {
    return new Saved(field, new Value.Text(text), "Sam Field", CasePageFixture.NOW, 2);
  }

  private static String render(ReturnView view, FormData data, List<FieldError> errors) {
    FormFlow page =
        flowOf(
            "returns/return.vm",
            ReturnPage.of(
                view, List.of(), UnsentDrafts.NONE, data, errors, CasePageFixture.NOW, 1));
    return TestPageRenderer.html(page.reject(data, errors));
  }

  static Stream<CasePageFixture> asking() {
    return CasePageFixture.allAdvanced()
        .filter(casePageFixture -> step(casePageFixture.view()).isPresent());
  }

  static Stream<CasePageFixture> sample() {
    return Sample.ends(asking());
  }

  @ParameterizedTest
  @MethodSource("sample")
  void have_a_form_with_room_for_what_is_known_in_every_partnership(CasePageFixture scenes) {
    String html = render(of(scenes.view()), FormData.empty(), List.of());
    assertTrue(html.contains("value=\"send\""), html);
    assertTrue(html.contains("Look at &lt;March&gt; first."), html);
    assertTrue(html.contains("name=\"answer-"), html);
    assertThat(html).doesNotContain("cd-rule", "Assumed", "name=\"do\" value=\"answer\"");
    String form = html.substring(html.indexOf("name=\"shown\""));
    String pressedByEnter = form.substring(form.indexOf("<button"));
    assertTrue(pressedByEnter.startsWith("<button type=\"submit\" name=\"do\" value=\"save\""));
  }

  @Test
  void say_that_no_due_date_is_set_only_if_the_reader_may_know_of_none() {
    CaseView view =
        asking()
            .map(CasePageFixture::view)
            .filter(
                each ->
                    step(each).orElseThrow().due().stream().anyMatch(due -> due.day().isPresent()))
            .findFirst()
            .orElseThrow();
    StepStatus step = step(view).orElseThrow();
    StepDeadline dated =
        step.due().stream().filter(due -> due.day().isPresent()).findFirst().orElseThrow();
    StepDeadline undated = StepStatusFixtures.undated(dated);

    assertThat(dueLines(view, StepStatusFixtures.withDue(step, List.of(undated, dated))))
        .singleElement()
        .asString()
        .contains(LondonTime.format(dated.day().orElseThrow()));
    StepStatus withoutDate = StepStatusFixtures.withDue(step, List.of(undated));
    assertThat(dueLines(view, withoutDate)).singleElement().asString().startsWith("Needed ");
    CaseView ownPart =
        RecordCopy.with(
            view,
            "restrictions",
            RecordCopy.with(view.restrictions(), "limited", Set.of("review-1")));
    assertThat(dueLines(ownPart, withoutDate))
        .singleElement()
        .asString()
        .startsWith("No due date has been set.");
  }

  private static List<String> dueLines(CaseView view, StepStatus step) {
    return ReturnPage.of(
            of(view, step),
            List.of(),
            UnsentDrafts.NONE,
            FormData.empty(),
            List.of(),
            CasePageFixture.NOW,
            1)
        .request()
        .due();
  }

  @Test
  void show_what_a_colleague_saved_and_send_only_what_was_changed() {
    CaseView view =
        asking().map(CasePageFixture::view).filter(ReturnPagesTest::asks).findFirst().orElseThrow();
    String field = narrative(of(view)).field().id();
    ReturnView returnView = of(view, saved(field, "Seen twice."));
    String html = render(returnView, FormData.empty(), List.of());
    assertTrue(html.contains("Seen twice.</textarea>"), html);
    assertTrue(html.contains("Last saved by Sam Field"), html);

    String before =
        FieldFingerprints.of(
                new ReturnForm(returnView, FormData.empty()).fields(), returnView.answers())
            .serialise();
    FormData same = formData("answer-" + field, "Seen twice.", "shown", before);
    assertTrue(new ReturnForm(returnView, same).save().isEmpty());
    FormData more = formData("answer-" + field, "Seen three times.", "shown", before);
    ReturnCommand.SaveReturn save =
        (ReturnCommand.SaveReturn) new ReturnForm(returnView, more).save().orElseThrow();
    assertEquals(Map.of(field, new Value.Text("Seen three times.")), save.answers());
    assertEquals(Map.of(field, 2), save.seen());
  }

  @Test
  void show_who_saved_first_and_what_they_wrote() {
    CaseView view =
        asking().map(CasePageFixture::view).filter(ReturnPagesTest::asks).findFirst().orElseThrow();
    String field = narrative(of(view)).field().id();
    ReturnView returnView = of(view, saved(field, "Seen twice."));
    ReturnForm returnForm =
        new ReturnForm(returnView, formData("answer-" + field, "Never seen.", "shown", ""));
    assertFalse(returnForm.hasSeenLatest());
    assertTrue(
        returnForm.concurrentEdits().get(0).reason().message().startsWith("Sam Field changed"));
    assertTrue(
        render(returnView, returnForm.formData(), returnForm.concurrentEdits())
            .contains("Never seen.</textarea>"));
  }

  @Test
  void keep_the_selected_type_of_return_with_the_draft() {
    ReturnView blank =
        asking()
            .map(fixture -> of(fixture.view()))
            .filter(view -> new ReturnForm(view, FormData.empty()).options().size() > 1)
            .findFirst()
            .orElseThrow();
    String second = new ReturnForm(blank, FormData.empty()).options().get(1).id();
    ReturnView saved = RecordCopy.with(blank, "chosen", Optional.of(second));

    assertThat(new ReturnForm(blank, formData("option", second)).save())
        .map(command -> ((ReturnCommand.SaveReturn) command).answers().get(ReturnView.CHOSEN))
        .contains(new Value.Choice(second));
    assertThat(render(saved, FormData.empty(), List.of()))
        .contains("value=\"" + second + "\" checked");
  }

  private static Stream<ReturnView> returns() {
    return asking().map(fixture -> of(fixture.view()));
  }

  @Test
  void show_a_task_that_follows_a_decision_under_its_own_name() {
    ReturnView task =
        asking()
            .map(CasePageFixture::view)
            .flatMap(
                view ->
                    view.assessment().reviews().get(0).steps().stream()
                        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
                        .map(step -> of(view, step)))
            .filter(view -> !view.isReturn())
            .findFirst()
            .orElseThrow();

    assertThat(render(task, FormData.empty(), List.of()))
        .contains(task.duty().taskName() + "</h1>", "Send reply")
        .doesNotContain("nil return", "Return from", "What information does your agency hold?");
  }

  @Test
  void count_only_requests_for_information_as_returns() {
    assertThat(
            CasePageFixture.all()
                .map(fixture -> fixture.type)
                .flatMap(
                    type ->
                        type.steps().stream()
                            .filter(
                                step ->
                                    step.owner() instanceof Owner.ByAgency
                                        && !type.asksForReturn(step)))
                .map(step -> step.id()))
        .containsOnly("staff-briefed");
  }

  @Test
  void put_questions_under_their_option_and_do_not_ask_for_a_known_fact() {
    ReturnView view =
        returns().filter(each -> !each.knownAnswers().isEmpty()).findFirst().orElseThrow();

    assertThat(render(view, FormData.empty(), List.of()))
        .containsPattern(
            inOrder(
                "value=\"summary\"",
                "answer-involvement",
                "Key events (optional)",
                "value=\"death-forms\"",
                "answer-good-enough"))
        .doesNotContain("answer-died");
    assertThat(
            ((ReturnCommand.SendReturn)
                    new ReturnForm(view, formData("option", "death-forms")).send())
                .answers())
        .containsEntry("died", new Value.YesNo(true));
  }

  @Test
  void offer_no_response_that_a_known_fact_rules_out() {
    ReturnView died =
        returns().filter(each -> !each.knownAnswers().isEmpty()).findFirst().orElseThrow();
    List<PathwayQuestion> opposite =
        died.askedQuestions().stream()
            .map(
                ask ->
                    ask.mustBe().isEmpty()
                        ? ask
                        : new PathwayQuestion(
                            ask.field(), ask.rule(), ask.onlyFor(), ask.onlyWhen(), Set.of("no")))
            .toList();
    ReturnView view = RecordCopy.with(died, "askedQuestions", opposite);

    assertThat(render(view, FormData.empty(), List.of()))
        .contains("answer-involvement")
        .doesNotContain("death-forms", "answer-died", "answer-good-enough");
  }

  @Test
  void ask_for_confirmation_only_when_expected_questions_are_blank() {
    ReturnView view =
        returns().filter(each -> !each.knownAnswers().isEmpty()).findFirst().orElseThrow();
    FormData partial = formData("do", "send", "option", "summary", "answer-involvement", "Seen");

    assertThat(new ReturnForm(view, partial).blankExpectedQuestions()).hasSize(3);
    assertThat(render(view, partial, List.of()))
        .contains("value=\"send-incomplete\"", "Seen</textarea>");
    assertThat(render(view, FormData.empty(), List.of())).doesNotContain("send-incomplete");
  }

  @Test
  void let_the_user_who_attached_a_file_remove_it() {
    CaseView view = asking().findFirst().orElseThrow().view();
    List<FileView> files = view.history().stream().map(entry -> file(entry.sequence())).toList();
    String html =
        rendered(
            "returns/return.vm",
            ReturnPage.of(
                of(view),
                files,
                UnsentDrafts.NONE,
                FormData.empty(),
                List.of(),
                CasePageFixture.NOW,
                1));
    assertTrue(html.contains(">Remove<"), html);
    for (JournalEntry entry : view.history()) {
      assertEquals(
          entry.metadata().by().person().equals(view.caller().user().person()),
          html.contains("/history/" + entry.sequence() + "/correct?field=withdrawn"));
    }
  }

  @Test
  void list_an_attached_document_once_and_offer_a_nil_return_only_after_the_form() {
    CasePageFixture fixture = CasePageFixture.withStep("mk-together", "imrs-returned").advance();
    assertThat(managementReviewPage(fixture.view(), List.of()))
        .containsSubsequence("Send a nil return", "What your agency knows");

    FileView notes = file(0);
    CaseView view =
        fixture
            .with(
                new FileEvent.FileAttached(
                    Optional.of("review-1"),
                    Optional.of("imrs-returned"),
                    Optional.of(involved(fixture.view())),
                    notes.file(),
                    Map.of(
                        AttachedFile.NAME,
                        new Value.Text(notes.name()),
                        AttachedFile.HASH,
                        new Value.Text("0".repeat(64))),
                    Optional.of(FileEvent.VersionOf.next("management-review"))))
            .view();

    assertThat(managementReviewPage(view, List.of(file(view.history().size()))))
        .containsOnlyOnce("\">Notes.txt")
        .containsOnlyOnce("Send a nil return")
        .containsSubsequence(">Remove<", "What your agency knows", "Send a nil return");
  }

  private static String involved(CaseView view) {
    return view.assessment().reviews().get(0).namedOn().keySet().iterator().next();
  }

  @Test
  void ask_for_a_reason_only_when_one_would_let_the_return_be_sent() {
    ReturnView review = returns().findFirst().orElseThrow();
    Rule rule = review.duty().rule().at(Enforcement.REFUSE_UNLESS_REASON);
    FormData no = formData("do", "send");
    List<FieldError> errors =
        List.of(new ReturnForm(review, no).toError(Reason.of(rule, "independent", "It is No.")));

    assertThat(render(review, no, errors)).contains("name=\"why\"");
    assertThat(render(review, FormData.empty(), List.of())).doesNotContain("name=\"why\"");
  }

  private static String managementReviewPage(CaseView view, List<FileView> files) {
    StepStatus step = view.assessment().reviews().get(0).step("imrs-returned").orElseThrow();
    return rendered(
        "returns/return.vm",
        ReturnPage.of(
            ReturnViewFixture.of(view, step, involved(view)),
            files,
            UnsentDrafts.NONE,
            FormData.empty(),
            List.of(),
            CasePageFixture.NOW,
            1));
  }

  private static FileView file(long sequence) {
    return new FileView(
        sequence,
        new AttachedFile("a".repeat(26), "text/plain", 1, "0".repeat(64), Optional.empty()),
        Optional.empty(),
        Optional.of("police"),
        "Notes.txt",
        "",
        "Sam Field",
        CasePageFixture.NOW,
        FileView.State.OPENS,
        false,
        FileConcealment.NONE,
        List.of(),
        Optional.empty());
  }

  private static boolean asks(CaseView view) {
    return of(view).askedQuestions().stream()
        .anyMatch(question -> question.field().kind() == FieldKind.NARRATIVE);
  }

  @Test
  void a_return_with_no_choice_of_answer_is_confirmed_as_a_return() {
    String html =
        CasePageFixture.all()
            .map(CasePageFixture::view)
            .flatMap(
                view ->
                    view.assessment().reviews().get(0).steps().stream()
                        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
                        .filter(
                            step ->
                                step.step() instanceof Step.Obligation duty
                                    && duty.answers().isEmpty())
                        .map(step -> render(sentReturn(view, step), FormData.empty(), List.of())))
            .findFirst()
            .orElseThrow();

    assertTrue(html.contains("The return was sent by Sam Field"), html);
  }

  private static ReturnView sentReturn(CaseView view, StepStatus step) {
    JournalEntry entry = view.history().get(0);
    return RecordCopy.with(
        of(view, step),
        "sent",
        Optional.of(
            new ReturnView.Sent(
                entry.sequence(),
                "Sam Field",
                entry.metadata().happened(),
                "Done",
                Optional.empty())));
  }

  @Test
  void say_that_a_request_covers_the_family_only_if_there_is_one() {
    CasePageFixture fixture = CasePageFixture.withStep("kent", "agency-summaries");
    String covers = "It also covers their";
    assertThat(render(of(fixture.view()), FormData.empty(), List.of())).doesNotContain(covers);

    fixture.with(PageEvents.relativeAdded("relative-1", "Ann Reed"));

    assertThat(render(of(fixture.view()), FormData.empty(), List.of()))
        .containsSubsequence(covers, "href=\"#about\"", "id=\"about\"", "Ann Reed");
  }
}
