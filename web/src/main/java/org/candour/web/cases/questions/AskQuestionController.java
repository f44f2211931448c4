package org.candour.web.cases.questions;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.Collection;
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
import org.candour.web.cases.SearchOffer;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * The form on which the reviewer or the business unit puts a question to agencies, or asks them to
 * search again.
 */
@Path("p/{partnership}/cases/{reference}/questions")
public class AskQuestionController extends AbstractPageController {
  private static final Control<List<String>> AGENCIES = Control.checkboxes("agencies");
  private static final Control<String> TEXT =
      Control.narrative(QuestionEvent.QuestionAsked.TEXT, "The question");
  private static final Control<LocalDate> DUE = Control.date("dueOn", "The date");
  private static final String SEARCH = "search";

  @Inject QuestionService service;

  /**
   * View model of the form, which has no agencies if none can be asked.
   *
   * @param deferred whether the user has deferred a decision, which is still awaited
   * @param search whether the form asks agencies to search again
   */
  public record View(
      String action, String back, boolean deferred, boolean search, List<Question.Pick> agencies) {}

  @GET
  public Response form(
      @QueryParam("agency") @DefaultValue("") String selected,
      @QueryParam(SEARCH) @DefaultValue("") String search) {
    CaseQuestions questions = found(service.view(user(), reference));
    CaseView view = questions.view();
    boolean again = search.equals("yes");
    if (!view.toDeclare().isEmpty()) {
      return DeclarationLinks.redirect(
          view, again ? ReturnUrls.searchAgain(view) : ReturnUrls.ask(view));
    }
    List<String> ticked =
        again
            ? SearchOffer.in(view).stream().flatMap(offer -> offer.agencies().stream()).toList()
            : List.of(selected);
    return flow(questions, again).show(FormData.empty().with(AGENCIES.name(), ticked));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response ask(FormData data) {
    CaseQuestions questions = found(service.view(user(), reference));
    boolean again = data.is(SEARCH, "yes");
    return flow(questions, again)
        .submit(
            data,
            options -> service.execute(user(), reference, command(data, again), options),
            ReturnUrls.tab(questions.view()),
            again ? FlashMessage.SEARCH_REQUESTED : FlashMessage.QUESTION_ASKED);
  }

  private static QuestionCommand command(FormData data, boolean again) {
    Set<String> agencies = Set.copyOf(data.all(AGENCIES.name()));
    return again
        ? new QuestionCommand.AskToSearchAgain(agencies, TEXT.find(data), DUE.find(data))
        : new QuestionCommand.AskQuestion(agencies, TEXT.get(data), DUE.get(data));
  }

  private FormFlow flow(CaseQuestions questions, boolean again) {
    require(questions.isAsker());
    CaseView view = questions.view();
    return FormFlow.of(
            "questions/ask.vm",
            CaseHeader.subpage(
                view, again ? "Ask agencies to search again" : "Ask an agency a question"),
            form ->
                new View(
                    ReturnUrls.ask(view),
                    ReturnUrls.tab(view),
                    !again && questions.followsDeferral(),
                    again,
                    agencies(questions, again, form.data())))
        .controls(
            AGENCIES,
            again ? TEXT : TEXT.required("Enter your question"),
            again ? DUE : DUE.required("Enter the date you need the reply by"));
  }

  private static List<Question.Pick> agencies(
      CaseQuestions questions, boolean again, FormData data) {
    Collection<String> agencies = again ? questions.searchable() : questions.askable().keySet();
    return agencies.stream()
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
