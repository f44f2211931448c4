package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.audittrail.PeopleHistory;
import org.candour.application.erasure.ErasureScope;
import org.candour.application.request.Caller;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;

/** Erases a name, a declaration or a reason from the partnership's own journal. */
@Path("p/{partnership}/people/erase/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class PeopleErasureController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return show(NextPage.first(), caller, form(caller, FormData.empty()));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    FormData formData = new FormData(sent);
    ErasureForm form = form(caller, formData);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), caller, form);
    }
    return OutcomePage.of(
        casework
            .people()
            .execute(caller.who(), form.command(), CommandOptionFields.options(formData)),
        done -> PageResponses.redirectTo(PeopleUrls.people(caller), FlashMessage.ERASED),
        (status, reasons) ->
            show(NextPage.refused(status, reasons), caller, form(caller, formData)));
  }

  private Response show(NextPage next, Caller caller, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        PeopleUrls.subpage(caller, "Erase answers").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework.erasure().preview(caller.who(), new ErasureScope.Partnership(), command)));
  }

  private ErasureForm form(Caller caller, FormData formData) {
    PeopleHistory history =
        casework.record().ofPartnership(caller.who()).orElseThrow(NotFoundException::new);
    return new PeopleErasure(history, caller)
        .form(place, formData)
        .orElseThrow(NotFoundException::new);
  }
}
