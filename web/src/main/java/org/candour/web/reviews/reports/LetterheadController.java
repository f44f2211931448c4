package org.candour.web.reviews.reports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.application.reviews.reports.LetterheadService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Lets the business unit set the contact details and logo on letters and reports. */
@Path("p/{partnership}/letterhead")
@Controller
@RequestScoped
public class LetterheadController extends AbstractController {

  @Inject LetterheadService letterheadService;
  @Inject HttpServletRequest request;

  @GET
  public Response form(@QueryParam("done") @Nullable String done) {
    Caller caller = businessUnit();
    LetterheadRow saved = saved(caller);
    return show(200, caller, LetterheadPage.of(caller, saved, saved, List.of()), done);
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(LetterheadService.MAX_LOGO_BYTES + 64 * 1024)
  @Heavy
  public Response save(FormData form) {
    Caller caller = businessUnit();
    Optional<UploadedFormFile> logo = UploadedFormFile.of(request);
    LetterheadService.Update update =
        new LetterheadService.Update(
            form.text("address"),
            form.text("telephone"),
            form.text("email"),
            logo.map(UploadedFormFile::content),
            form.is("remove-logo", "yes"));
    Outcome<LetterheadRow> outcome =
        logo.filter(UploadedFormFile::tooLarge).isPresent()
            ? new Outcome.Refused<>(List.of(LetterheadService.LOGO_TOO_LARGE))
            : letterheadService.save(caller.user(), update);
    return OutcomePage.of(
        outcome,
        row -> PageResponses.redirectTo(LetterheadPage.url(caller), FlashMessage.LETTERHEAD_SAVED),
        (status, reasons) -> {
          LetterheadRow saved = saved(caller);
          LetterheadRow entered =
              new LetterheadRow(update.address(), update.telephone(), update.email(), saved.logo());
          List<FieldError> errors =
              reasons.stream()
                  .map(reason -> FieldError.of(reason, reason.field().orElse("")))
                  .toList();
          return show(status, caller, LetterheadPage.of(caller, saved, entered, errors), null);
        });
  }

  private Caller businessUnit() {
    return Optional.of(caller()).filter(Caller::inBusinessUnit).orElseThrow(NotFoundException::new);
  }

  private LetterheadRow saved(Caller caller) {
    return letterheadService.find(caller.user()).orElseThrow(NotFoundException::new);
  }

  private Response show(int status, Caller caller, LetterheadPage form, @Nullable String done) {
    return PageResponses.show(
        status,
        "reports/letterhead.vm",
        Page.of(caller, MenuSection.POLICY, "Letterhead")
            .failing(!form.errors().isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        form);
  }
}
