package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.QuestionCommand;
import org.candour.engine.tasks.QuestionTasks;

/** Puts questions to agencies, and replies to them. */
final class QuestionWork {
  private QuestionWork() {}

  static boolean ask(Scene at) {
    QuestionService service = at.world().services().questions();
    at.world().openCase(at.manager(), at.reference());
    return at.withAny(
        service.view(at.manager(), at.reference()).stream()
            .flatMap(questions -> questions.askable().keySet().stream()),
        agency ->
            at.submit(
                service::execute,
                at.manager(),
                new QuestionCommand.AskQuestion(
                    Set.of(agency), Answers.TEXT, at.world().clock().today().plusDays(3))));
  }

  static String reply(Visit visit) {
    QuestionCommand reply =
        new QuestionCommand.ReplyToQuestion(
            QuestionTasks.questionOf(visit.task()).orElseThrow(),
            Answers.TEXT,
            List.of(),
            false,
            Optional.empty(),
            Optional.of(true));
    Attempts.submit(
        options ->
            visit
                .world()
                .services()
                .questions()
                .execute(visit.user(), visit.reference(), reply, options));
    return "question answered";
  }
}
