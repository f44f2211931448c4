package org.candour.web.messaging.webhooks;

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
import org.candour.application.common.command.WebhookCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.webhooks.WebhookService;
import org.candour.application.messaging.webhooks.WebhooksView;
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
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Manages the webhooks ({@code /callbacks}) that notify API clients when a case changes. Responds
 * with 404 to users outside the business unit.
 */
@Path("p/{partnership}/callbacks")
@Controller
@RequestScoped
public class WebhooksController extends AbstractController {
  private static final String RECORDED = FlashMessage.textFor("recorded");

  @Inject WebhookService webhooks;
  @Inject Config config;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    return show(200, caller, view(caller), FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  public Response send(FormData formData) {
    Caller caller = caller();
    WebhooksView before = view(caller);
    WebhookCommand command = WebhooksPage.command(formData);
    return OutcomePage.of(
        webhooks.execute(caller.user(), command, CommandOptionFields.options(formData)),
        view ->
            view.made().isPresent()
                // A new secret is shown only in this response, so do not redirect.
                ? show(200, caller, view, FormData.empty(), List.of(), RECORDED)
                : PageResponses.redirectTo(
                    WebhooksPage.address(caller),
                    command instanceof WebhookCommand.TellProgramAgain
                        ? FlashMessage.TOLD_AGAIN
                        : FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                caller,
                before,
                formData,
                reasons.stream()
                    .map(r -> FieldError.of(r, WebhooksPage.control(r.field())))
                    .toList(),
                ""));
  }

  private WebhooksView view(Caller caller) {
    return webhooks.view(caller.user()).orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      Caller caller,
      WebhooksView view,
      FormData formData,
      List<FieldError> errors,
      String done) {
    boolean sends = config.getOptionalValue("candour.address.public", String.class).isPresent();
    Page page = Page.of(caller, MenuSection.WORK, "Integrations");
    return PageResponses.show(
        status,
        "webhooks/callbacks.vm",
        page.withBreadcrumbs(Link.to("Emails", page.mail()))
            .failing(!errors.isEmpty())
            .withBanner(done),
        WebhooksPage.of(view, caller, sends, formData, errors));
  }
}
