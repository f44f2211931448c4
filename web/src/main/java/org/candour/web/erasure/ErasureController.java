package org.candour.web.erasure;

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
import org.candour.application.cases.CaseView;
import org.candour.application.erasure.ErasureScope;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;

/**
 * Permanently erases answers of one case entry, after the user has chosen them, given a reason and
 * confirmed.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/erase")
@Controller
@RequestScoped
public class ErasureController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    CaseView view = open(security);
    return new CaseErasure(view, view.caller())
        .form(place, FormData.empty())
        .map(form -> show(NextPage.first(), view, form))
        .orElseGet(
            () ->
                new StoredDataForm(
                        casework.erasure(), pages, view.caller(), new ErasureScope.Case(reference))
                    .showEntry(place));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    CaseView view = open(security);
    FormData formData = new FormData(sent);
    ErasureForm form = form(view, formData);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        casework
            .cases()
            .execute(
                view.caller().who(),
                reference,
                form.command(),
                CommandOptionFields.options(formData)),
        done ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), reference) + "/history", FlashMessage.ERASED),
        (status, reasons) -> {
          CaseView now = open(security);
          return show(NextPage.refused(status, reasons), now, form(now, formData));
        });
  }

  private Response show(NextPage next, CaseView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        CaseHeader.subpage(view, "Erase answers").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(view.caller().who(), new ErasureScope.Case(reference), command)));
  }

  private ErasureForm form(CaseView view, FormData formData) {
    return new CaseErasure(view, view.caller())
        .form(place, formData)
        .orElseThrow(NotFoundException::new);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
