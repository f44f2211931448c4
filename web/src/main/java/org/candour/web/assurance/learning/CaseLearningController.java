package org.candour.web.assurance.learning;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.cases.CaseView;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.InvitationLinkPage;
import org.jspecify.annotations.Nullable;

/** The Learning tab of a case or matter, and its forms. */
@Path("p/{partnership}/cases/{reference}/learning")
@Controller
@RequestScoped
public class CaseLearningController extends AbstractController {
  @Inject LearningService learningService;
  @Inject EmailAvailability email;
  @Inject HttpServletRequest request;

  /** The form to show or submit; empty for the tab itself. */
  @QueryParam("form")
  @DefaultValue("")
  String name = "";

  @QueryParam("review")
  @DefaultValue("")
  String review = "";

  @QueryParam("item")
  @DefaultValue("")
  String item = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    CaseLearning learning = open();
    return form(learning)
        .map(form -> showForm(200, learning, form, form.initial(), List.of()))
        .orElseGet(() -> tab(learning, FlashMessage.textFor(done)));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData fields) {
    CaseLearning learning = open();
    return form(learning)
        .map(form -> submit(learning, form, fields))
        .orElseGet(() -> PageResponses.redirectTo(tabUrl(learning), FlashMessage.FORM_UNAVAILABLE));
  }

  private Response submit(CaseLearning learning, LearningForm form, FormData sent) {
    List<FieldError> errors =
        Stream.concat(form.validate(sent).stream(), CommandOptionFields.validate(sent).stream())
            .toList();
    if (!errors.isEmpty()) {
      return showForm(422, learning, form, sent, errors);
    }
    Optional<FormData> next = form.nextStage(sent);
    if (next.isPresent()) {
      return showForm(200, learning, form, next.get(), List.of());
    }
    List<String> controls =
        form.controls(sent, List.of()).stream().map(LearningFormPage.Control::name).toList();
    return OutcomePage.of(
        learningService.execute(
            learning.caseView().caller().user(),
            reference,
            form.command(sent),
            CommandOptionFields.options(sent)),
        after ->
            after.links().isEmpty()
                ? PageResponses.redirectTo(tabUrl(after), form.done())
                : tab(after, ""),
        (status, reasons) ->
            showForm(
                status,
                learning,
                form,
                sent,
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(
                                reason, reason.field().filter(controls::contains).orElse("")))
                    .toList()));
  }

  private CaseLearning open() {
    return learningService.view(user(), reference).orElseThrow(NotFoundException::new);
  }

  private Optional<LearningForm> form(CaseLearning learning) {
    return learning
        .review(review)
        .filter(CaseLearning.OfReview::canRecord)
        .flatMap(
            found ->
                new LearningFormFactory(
                        learningService,
                        learning,
                        found,
                        email.isEnabled(learning.caseView().caller()))
                    .find(name, item));
  }

  private static String tabUrl(CaseLearning learning) {
    return LearningUrls.tab(learning.caseView().caller(), learning.caseView().reference());
  }

  private Response tab(CaseLearning learning, String banner) {
    return PageResponses.show(
        "learning/tab.vm",
        CaseHeader.subpage(learning.caseView(), "Learning").withBanner(banner),
        CaseLearningPage.of(learning, path -> InvitationLinkPage.absoluteUrl(path, request)));
  }

  private Response showForm(
      int status,
      CaseLearning learning,
      LearningForm form,
      FormData data,
      List<FieldError> errors) {
    CaseView view = learning.caseView();
    return PageResponses.show(
        status,
        "learning/form.vm",
        CaseHeader.subpage(view, form.heading()).failing(!errors.isEmpty()),
        LearningFormPage.of(
            learning, form, new LearningFormPage.Target(name, review, item), data, errors));
  }
}
