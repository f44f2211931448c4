package org.candour.web.work.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.deploy.demo.LearningFixture;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.questions.QuestionCard;
import org.candour.web.cases.returns.ReturnRow;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A chase on a case's own pages, on 10 June 2026")
class ChaseInCaseTest {
  private static final TenantUser GRACE = user("mk-together", "grace-adeyemi");
  private static final TenantUser SCRUTINEER = user("mk-together", "imran-qureshi");
  private static final String CALLED = "Called 10 Jun. Promised for 15 June";
  private static final String REMINDED = "Reminded 10 Jun";

  @AutoClose private final LearningFixture demo = new LearningFixture();

  @Test
  void has_the_call_and_promise_for_the_unit_and_only_a_reminder_for_others() {
    demo.openWithCases(GRACE);
    WaitingItem owed =
        waiting().stream()
            .filter(item -> item.task().kind() == Task.Kind.RETURN && item.chase().isEmpty())
            .findFirst()
            .orElseThrow();
    String reference = owed.row().reference();
    var ask =
        new QuestionCommand.AskQuestion(
            Set.of(owed.task().owner().agency().orElseThrow()),
            "Who visited?",
            demo.today().plusDays(7));
    done(questions().execute(GRACE, reference, ask, NOW));
    WaitingItem question =
        waiting().stream()
            .filter(item -> item.row().reference().equals(reference))
            .filter(item -> item.task().kind() == Task.Kind.ANSWER_QUESTION)
            .filter(item -> item.task().lastDay().equals(Optional.of(ask.dueOn())))
            .findFirst()
            .orElseThrow();
    List<String> both = List.of(owed.id(), question.id());

    run(
        new ChaseCommand.RecordCall(
            both, "", Map.of(reference, "It is coming."), Optional.of(demo.today().plusDays(5))));

    assertThat(List.of(noteOf(GRACE, owed), cardOf(GRACE, question)))
        .allSatisfy(text -> assertThat(text).contains(CALLED));
    assertThat(noteOf(SCRUTINEER, owed) + cardOf(SCRUTINEER, question))
        .doesNotContain("Called", "Promised");

    run(new ChaseCommand.RemindOfTasks(both, true));

    assertThat(List.of(noteOf(GRACE, owed), cardOf(GRACE, question)))
        .allSatisfy(text -> assertThat(text).contains(REMINDED, "Promised for 15 June"));
    assertThat(List.of(noteOf(SCRUTINEER, owed), cardOf(SCRUTINEER, question)))
        .allSatisfy(text -> assertThat(text).contains(REMINDED).doesNotContain("Promised"));
  }

  private List<WaitingItem> waiting() {
    return demo.casework.waiting().list(GRACE, true, 1).orElseThrow().page().rows();
  }

  private void run(ChaseCommand command) {
    done(demo.casework.waiting().execute(GRACE, command, NOW));
  }

  private QuestionService questions() {
    return new QuestionService(demo.store, demo.cache, demo.clock, LearningFixture.STORAGE);
  }

  private String noteOf(TenantUser reader, WaitingItem item) {
    CaseView view = questions().view(reader, item.row().reference()).orElseThrow().view();
    ReviewStatus review = view.assessment().review(item.task().review()).orElseThrow();
    return new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
        .section(review, review.step(item.task().step()).orElseThrow()).rows().stream()
            .filter(row -> item.task().owner().agency().equals(Optional.of(row.agency())))
            .map(ReturnRow::note)
            .findFirst()
            .orElseThrow();
  }

  private String cardOf(TenantUser reader, WaitingItem item) {
    CaseQuestions asked = questions().view(reader, item.row().reference()).orElseThrow();
    long id = QuestionTasks.questionOf(item.task()).orElseThrow();
    return QuestionCard.of(asked, asked.find(id).orElseThrow()).asked();
  }
}
