package org.candour.web.assurance.learning;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.cases.returns.CaseContactService;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UnheldWarning;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The partnership's Learning pages: findings, bulletins and learning events. */
@Path("p/{partnership}/learning")
public class LearningController extends AbstractPageController {
  private static final Control<String> AGENCY = Control.text("agency");
  private static final Control<String> ATTENDEE = Control.text(LearningEvent.ATTENDEE);
  private static final Control<AttendeeRole> ROLE =
      Control.choice(
          "role", List.of(AttendeeRole.values()), AttendeeRole::name, "Select their role");
  private static final Control<String> BRIEFED = Control.text(LearningEvent.BRIEFED);
  private static final Control<LocalDate> BRIEFED_ON =
      Control.date("on", "The date they were briefed").required("Enter the date they were briefed");

  @Inject BoardOverviewService boardOverviewService;
  @Inject LearningService learningService;
  @Inject SharingService sharingService;
  @Inject CaseContactService contactService;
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
        found(
            learningService.library(
                user(), filter, page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1));
    return PageResponses.show(
        "learning/library.vm",
        Page.of(library.caller(), MenuSection.LEARNING, "Learning"),
        LibraryPage.of(library, filter, boardOverviewService.themes(user())));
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
  public Response show(@PathParam("learningItem") String id) {
    return flow(open(id)).show();
  }

  /** Reminds agencies, names an attendee or confirms a briefing. */
  @POST
  @Path("shared/{learningItem}")
  public Response answer(@PathParam("learningItem") String id, FormData data) {
    SharedLearning item = open(id);
    String url = LearningUrls.shared(item.caller(), id);
    if (data.is("do", "remind")) {
      return flow(item)
          .submit(
              data,
              options ->
                  sharingService.execute(
                      user(), new SharingCommand.RemindAgenciesToShare(id), options),
              url,
              email.isEnabled(item.caller())
                  ? FlashMessage.AGENCIES_REMINDED
                  : FlashMessage.AGENCIES_NOT_EMAILED);
    }
    List<Control<?>> controls =
        namesAttendee(data)
            ? List.of(AGENCY, ATTENDEE, ROLE)
            : List.of(AGENCY, BRIEFED, BRIEFED_ON);
    return flow(item)
        .controls(controls)
        .submit(
            data,
            options -> sharingService.execute(user(), reply(id, data), options),
            url,
            FlashMessage.INVITATION_ANSWERED);
  }

  private static boolean namesAttendee(FormData data) {
    return data.fields().containsKey(ATTENDEE.name());
  }

  private static SharingCommand reply(String id, FormData data) {
    String agency = AGENCY.find(data).orElse("");
    return namesAttendee(data)
        ? new SharingCommand.NameAttendee(
            id, agency, ATTENDEE.find(data).orElse(""), ROLE.get(data))
        : new SharingCommand.ConfirmLearningShared(
            id, agency, BRIEFED_ON.get(data), BRIEFED.find(data).orElse(""));
  }

  private SharedLearning open(String id) {
    return found(sharingService.view(user(), id));
  }

  /** The page title holds no typed text. */
  private FormFlow flow(SharedLearning item) {
    String title = item.bulletin().isPresent() ? "Learning bulletin" : "Learning event";
    Page layout =
        Page.of(item.caller(), MenuSection.LEARNING, title)
            .withBreadcrumbs(Link.to("Bulletins and events", LearningUrls.shared(item.caller())))
            .withUnheld(unheld(item));
    return FormFlow.of("learning/shared.vm", layout, form -> SharedLearningPage.of(item));
  }

  private List<UnheldWarning> unheld(SharedLearning item) {
    return item.reference()
        .filter(inCase -> item.caller().canChangeCases())
        .map(
            inCase ->
                UnheldWarning.of(
                    item.caller(), inCase, contactService.unheld(user(), inCase, item.id())))
        .orElse(List.of());
  }
}
