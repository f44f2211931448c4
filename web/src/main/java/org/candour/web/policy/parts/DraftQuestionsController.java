package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Asks the questions that a save has just raised. Any that are skipped return before sending. */
@Path("p/{partnership}/policy/draft/questions")
@Controller
@RequestScoped
public class DraftQuestionsController extends AbstractController {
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
      List<QuestionView> questions,
      ErrorSummary errors) {}

  @GET
  public Response form(@Context UriInfo here) {
    OpenDraft draft = drafts.open(caller());
    return show(200, draft, new FormData(here.getQueryParameters()), Map.of(), List.of());
  }

  @POST
  public Response answer(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    RaisedQuestions raised = RaisedQuestions.of(draft, formData);
    if (DraftSaver.baseRevision(draft, formData) != raised.revision()) {
      throw new NotFoundException();
    }
    DraftQuestions questions = questions(draft, raised);
    Map<String, DraftQuestion.Answer> answers = QuestionView.answers(formData);
    Map<String, String> errors = questions.validate(answers);
    return errors.isEmpty()
        ? saver.saveAnswers(
            draft,
            formData,
            questions.apply(saver.policy(draft, raised.revision()), answers),
            revision -> raised.next(),
            (status, conflicts) -> show(status, draft, formData, Map.of(), conflicts))
        : show(422, draft, formData, errors, List.of());
  }

  private DraftQuestions questions(OpenDraft draft, RaisedQuestions raised) {
    return raised.revision() < 2 ? DraftQuestions.none() : saver.questions(draft, raised);
  }

  private Response show(
      int status,
      OpenDraft draft,
      FormData formData,
      Map<String, String> problems,
      List<FieldError> others) {
    RaisedQuestions raised = RaisedQuestions.of(draft, formData);
    List<QuestionView> questions =
        QuestionView.all(draft, questions(draft, raised).all(), formData, problems);
    List<FieldError> errors =
        Stream.concat(others.stream(), QuestionView.errors(questions).stream()).toList();
    return PageResponses.show(
        status,
        "policy/parts/questions.vm",
        draft.page("Check your change").failing(!errors.isEmpty()),
        new QuestionsPage(
            draft.url(),
            draft.revisionToken(raised.revision()),
            raised.next(),
            raised.fields(),
            questions,
            ErrorSummary.of(errors)));
  }
}
