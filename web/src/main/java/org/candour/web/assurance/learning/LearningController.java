package org.candour.web.assurance.learning;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.form.TextInput;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** The partnership's Learning pages: findings, bulletins and learning events. */
@Path("p/{partnership}/learning")
@Controller
@RequestScoped
public class LearningController extends AbstractController {
  @Inject LearningService learningService;
  @Inject SharingService sharingService;
  @Inject EmailAvailability email;

  @GET
  public Response library(
      @QueryParam("theme") @DefaultValue("") String theme,
      @QueryParam("kind") @DefaultValue("") String kind,
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("page") @DefaultValue("") String page) {
    LearningLibrary.Filter filter =
        new LearningLibrary.Filter(
            theme, LearningLibrary.Kind.of(kind), TextInput.singleLine(text).strip());
    LearningLibrary library =
        learningService
            .library(user(), filter, page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1)
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "learning/library.vm",
        Page.of(library.caller(), MenuSection.LEARNING, "Learning"),
        LibraryPage.of(library, filter));
  }

  @GET
  @Path("shared")
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "learning/shared-list.vm",
        Page.of(caller, MenuSection.LEARNING, "Bulletins and events"),
        SharedListPage.of(caller, sharingService.list(caller.user()).orElse(List.of())));
  }

  @GET
  @Path("shared/{learningItem}")
  public Response show(
      @PathParam("learningItem") String id, @QueryParam("done") @Nullable String done) {
    return page(200, open(id), FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  @Path("shared/{learningItem}")
  public Response answer(@PathParam("learningItem") String id, FormData form) {
    SharedLearning item = open(id);
    List<FieldError> errors = SharedLearningPage.validate(form);
    if (!errors.isEmpty()) {
      return page(422, item, form, errors, "");
    }
    SharingCommand command = SharedLearningPage.command(id, form);
    FlashMessage reminded =
        email.isEnabled(item.caller())
            ? FlashMessage.AGENCIES_REMINDED
            : FlashMessage.AGENCIES_NOT_EMAILED;
    return OutcomePage.of(
        sharingService.execute(user(), command, CommandOptionFields.options(form)),
        after ->
            PageResponses.redirectTo(
                LearningUrls.shared(item.caller(), id),
                command instanceof SharingCommand.RemindAgenciesToShare
                    ? reminded
                    : FlashMessage.INVITATION_ANSWERED),
        (status, reasons) ->
            page(status, item, form, reasons.stream().map(SharedLearningPage::error).toList(), ""));
  }

  private SharedLearning open(String id) {
    return sharingService.view(user(), id).orElseThrow(NotFoundException::new);
  }

  private Response page(
      int status, SharedLearning item, FormData form, List<FieldError> errors, String banner) {
    SharedLearningPage page = SharedLearningPage.of(item, form, errors);
    return PageResponses.show(
        status,
        "learning/shared.vm",
        Page.of(item.caller(), MenuSection.LEARNING, page.heading())
            .withBreadcrumbs(Link.to("Bulletins and events", LearningUrls.shared(item.caller())))
            .withBanner(banner)
            .failing(!errors.isEmpty()),
        page);
  }
}
