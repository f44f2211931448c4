package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.application.cases.returns.ReturnRights;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.domain.journal.ReturnEvent;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.Question;

/** The form on which an agency marks answers and files of its return as restricted. */
@Path(AbstractReturnController.PATH + "/restrict")
public class RestrictionController extends AbstractReturnController {
  private static final Control<List<String>> QUESTIONS = Control.checkboxes("questions");
  private static final Control<List<String>> FILES =
      Control.checkboxes("files")
          .check(
              ticked -> ticked.stream().allMatch(file -> file.matches("\\d{1,9}")),
              "Select only files that are attached to this return");

  public record View(
      String agency,
      String action,
      String back,
      List<Question.Pick> questions,
      List<Question.Pick> files) {}

  @GET
  public Response form() {
    return flow(open()).show();
  }

  @POST
  public Response restrict(FormData sent) {
    CaseReturns returns = open();
    return flow(returns)
        .save(
            sent,
            (data, options) ->
                changes.change(
                    user(),
                    reference,
                    new ReturnChangeCommand.RestrictReturn(
                        review,
                        step,
                        agency,
                        Set.copyOf(data.all(QUESTIONS.name())),
                        data.all(FILES.name()).stream()
                            .map(Long::valueOf)
                            .collect(Collectors.toSet())),
                    options),
            back(returns.view()),
            FlashMessage.RETURN_RESTRICTED);
  }

  private CaseReturns open() {
    CaseReturns returns = tab.open(user(), reference);
    require(new ReturnRights(returns.view().caller(), find(returns.view())).canRestrict());
    return returns;
  }

  private String back(CaseView view) {
    return view.caller().canManageCases()
        ? ReturnUrls.of(view, find(view))
        : ReturnUrls.form(view, find(view));
  }

  private FormFlow flow(CaseReturns returns) {
    return FormFlow.of(form -> page(returns, form.data()))
        .controls(QUESTIONS, FILES)
        .editing(stored(returns));
  }

  private FormData stored(CaseReturns returns) {
    CaseView view = returns.view();
    AgencyReturn of = find(view);
    Set<String> questions =
        RestrictedContent.on(of, Journal.of(view.history()))
            .map(ReturnEvent.ReturnRestricted::ownQuestions)
            .orElse(Set.of());
    List<String> files =
        ownFiles(returns, of)
            .map(FileView::sequence)
            .filter(RestrictedContent.in(view.history()).sequences()::contains)
            .map(String::valueOf)
            .toList();
    return FormData.empty()
        .with(QUESTIONS.name(), List.copyOf(questions))
        .with(FILES.name(), files);
  }

  /** A reply's files are restricted with it, on its own page. */
  private static Stream<FileView> ownFiles(CaseReturns returns, AgencyReturn of) {
    Set<Long> ofReplies = AgencyQuestion.replyFilesIn(Journal.of(returns.view().history()));
    return returns.filesOf(of).stream()
        .filter(
            file -> file.state() != FileView.State.ERASED && !ofReplies.contains(file.sequence()));
  }

  private FormPage page(CaseReturns returns, FormData data) {
    CaseView view = returns.view();
    AgencyReturn of = find(view);
    List<String> questions = data.all(QUESTIONS.name());
    List<String> files = data.all(FILES.name());
    return new FormPage(
        "returns/restrict.vm",
        CaseHeader.subpage(view, "Restrict answers or files"),
        new View(
            FrameworkNames.agency(view.framework(), agency),
            ReturnUrls.of(view, of) + "/restrict",
            back(view),
            of.restrictableQuestions().stream()
                .map(
                    field ->
                        new Question.Pick(
                            field.id(), field.label(), questions.contains(field.id())))
                .toList(),
            ownFiles(returns, of)
                .map(
                    file ->
                        new Question.Pick(
                            Long.toString(file.sequence()),
                            file.name(),
                            files.contains(Long.toString(file.sequence()))))
                .toList()));
  }
}
