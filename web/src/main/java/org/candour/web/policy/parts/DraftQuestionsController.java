package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Asks the questions that a save has just raised. Any that are skipped return before sending. */
@Path("p/{partnership}/policy/draft/questions")
public class DraftQuestionsController extends AbstractPageController {
  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;

  /**
   * View model of the page.
   *
   * @param seen the revision that raised the questions
   */
  public record QuestionsPage(
      String draft,
      String seen,
      String next,
      List<FormData.HiddenField> raised,
      List<QuestionView> questions) {}

  @GET
  public Response form() {
    OpenDraft draft = drafts.open(caller());
    FormData query = new FormData(query());
    RaisedQuestions raised = RaisedQuestions.of(draft, query);
    return flow(
            draft, raised, QuestionView.all(draft, questions(draft, raised).all(), query, Map.of()))
        .show(query);
  }

  @POST
  public Response answer(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    RaisedQuestions raised = RaisedQuestions.of(draft, formData);
    require(DraftSaver.baseRevision(draft, formData) == raised.revision());
    DraftQuestions questions = questions(draft, raised);
    Map<String, DraftQuestion.Answer> answers = QuestionView.answers(formData);
    Map<String, String> errors = questions.validate(answers);
    List<QuestionView> views = QuestionView.all(draft, questions.all(), formData, errors);
    FormFlow flow = flow(draft, raised, views);
    if (!errors.isEmpty()) {
      return flow.reject(formData, QuestionView.errors(views));
    }
    return saver
        .submit(draft, formData, flow)
        .saveExactly(
            questions.apply(saver.policy(draft, raised.revision()), answers),
            revision -> raised.next());
  }

  private DraftQuestions questions(OpenDraft draft, RaisedQuestions raised) {
    return raised.revision() < 2 ? DraftQuestions.none() : saver.questions(draft, raised);
  }

  private static FormFlow flow(
      OpenDraft draft, RaisedQuestions raised, List<QuestionView> questions) {
    QuestionsPage view =
        new QuestionsPage(
            draft.url(),
            draft.revisionToken(raised.revision()),
            raised.next(),
            raised.fields(),
            questions);
    return FormFlow.of("policy/parts/questions.vm", draft.page("Check your change"), form -> view);
  }
}
