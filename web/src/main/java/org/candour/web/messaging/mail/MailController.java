package org.candour.web.messaging.mail;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.messaging.mail.MailView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.eclipse.microprofile.config.Config;

/** Manages the user's email preferences. For the business unit it also lists failed deliveries. */
@Path("p/{partnership}/mail")
public class MailController extends AbstractPageController {
  static final Control<Boolean> DAILY =
      Control.choice("how", List.of("each", "daily"), "Select how often you want emails")
          .map("daily"::equals)
          .onlyIf(data -> !isResend(data));

  @Inject MailService mailService;
  @Inject Config config;
  @Inject EmailAvailability email;

  @GET
  public Response show() {
    return flow(caller()).show();
  }

  /** Saves the user's preference, or sends a failed email again. */
  @POST
  public Response send(FormData sent) {
    Caller caller = caller();
    return flow(caller)
        .controls(DAILY)
        .save(
            sent,
            (data, options) -> mailService.execute(user(), command(data), options),
            MailPage.address(caller),
            confirmation(caller, sent));
  }

  private static boolean isResend(FormData data) {
    return !data.text("mail").isEmpty();
  }

  static MailCommand command(FormData data) {
    return isResend(data)
        ? new MailCommand.RetryEmail(data.text("mail"))
        : new MailCommand.SetEmailPreference(DAILY.get(data));
  }

  private FlashMessage confirmation(Caller caller, FormData data) {
    if (!isResend(data)) {
      return FlashMessage.RECORDED;
    }
    return email.isEnabled(caller) ? FlashMessage.SENT_AGAIN : FlashMessage.NOT_SENT_AGAIN;
  }

  private FormFlow flow(Caller caller) {
    MailView view = found(mailService.view(user()));
    String from =
        email.isEnabled(caller)
            ? config.getOptionalValue("candour.mail.from", String.class).orElse("")
            : "";
    MailPage page = MailPage.of(view, caller, from);
    Page layout = Page.of(caller, MenuSection.WORK, "Emails");
    return FormFlow.of("mail/mail.vm", layout, form -> page)
        .editing(FormData.empty().with(DAILY.name(), page.daily() ? "daily" : "each"));
  }
}
