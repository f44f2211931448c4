package org.candour.web.messaging.mail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.messaging.mail.MailView;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Manages the user's email preferences. For the business unit it also lists failed deliveries. */
@Path("p/{partnership}/mail")
@Controller
@RequestScoped
public class MailController extends AbstractController {
  @Inject MailService mailService;
  @Inject Config config;
  @Inject EmailAvailability email;

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    return show(200, caller(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  public Response send(FormData formData) {
    Caller caller = caller();
    Optional<MailCommand> command = MailPage.command(formData);
    if (command.isEmpty()) {
      return show(422, caller, List.of(MailPage.chooseOne()), "");
    }
    return OutcomePage.of(
        mailService.execute(caller.user(), command.get(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                MailPage.address(caller),
                command.get() instanceof MailCommand.SendAgain
                    ? email.isEnabled(caller)
                        ? FlashMessage.SENT_AGAIN
                        : FlashMessage.NOT_SENT_AGAIN
                    : FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                caller,
                reasons.stream().map(reason -> FieldError.of(reason, "")).toList(),
                ""));
  }

  private Response show(int status, Caller caller, List<FieldError> errors, String done) {
    MailView view = mailService.view(caller.user()).orElseThrow(NotFoundException::new);
    boolean sends = email.isEnabled(caller);
    String from =
        sends ? config.getOptionalValue("candour.mail.from", String.class).orElse("") : "";
    return PageResponses.show(
        status,
        "mail/mail.vm",
        Page.of(caller, MenuSection.WORK, "Emails").failing(!errors.isEmpty()).withBanner(done),
        MailPage.of(view, caller, from, errors));
  }
}
