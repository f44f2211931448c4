package org.candour.web.cases.questions;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.QuestionCommand;
import org.candour.domain.journal.QuestionEvent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The form on which the reviewer or the business unit puts a question to agencies. */
@Path("p/{partnership}/cases/{reference}/questions")
public class AskQuestionController extends AbstractPageController {
  private static final Control<List<String>> AGENCIES = Control.checkboxes("agencies");
  private static final Control<String> TEXT =
      Control.narrative(QuestionEvent.QuestionAsked.TEXT, "The question")
          .required("Enter your question");
  private static final Control<LocalDate> DUE =
      Control.date("dueOn", "The date").required("Enter the date you need the reply by");

  @Inject QuestionService service;

  /**
   * View model of the form, which has no agencies if none can be asked.
   *
   * @param deferred whether the user has deferred a decision, which is still awaited
   */
  public record View(String action, String back, boolean deferred, List<Question.Pick> agencies) {}

  @GET
  public Response form(@QueryParam("agency") @DefaultValue("") String selected) {
    CaseQuestions questions = found(service.view(user(), reference));
    if (!questions.view().toDeclare().isEmpty()) {
      return DeclarationLinks.redirect(questions.view(), ReturnUrls.ask(questions.view()));
    }
    return flow(questions).show(FormData.empty().with(AGENCIES.name(), selected));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response ask(FormData data) {
    CaseQuestions questions = found(service.view(user(), reference));
    return flow(questions)
        .submit(
            data,
            options ->
                service.execute(
                    user(),
                    reference,
                    new QuestionCommand.AskQuestion(
                        Set.copyOf(data.all(AGENCIES.name())), TEXT.get(data), DUE.get(data)),
                    options),
            ReturnUrls.tab(questions.view()),
            FlashMessage.QUESTION_ASKED);
  }

  private FormFlow flow(CaseQuestions questions) {
    require(questions.isAsker());
    CaseView view = questions.view();
    return FormFlow.of(
            "questions/ask.vm",
            CaseHeader.subpage(view, "Ask an agency a question"),
            form ->
                new View(
                    ReturnUrls.ask(view),
                    ReturnUrls.tab(view),
                    questions.followsDeferral(),
                    agencies(questions, form.data())))
        .controls(AGENCIES, TEXT, DUE);
  }

  private static List<Question.Pick> agencies(CaseQuestions questions, FormData data) {
    return questions.askable().keySet().stream()
        .map(
            id ->
                new Question.Pick(
                    id,
                    FrameworkNames.agency(questions.view().framework(), id),
                    data.all(AGENCIES.name()).contains(id)))
        .sorted(Comparator.comparing(Question.Pick::label, NameComparator.UK))
        .toList();
  }
}
