package org.candour.web.records.subjectaccess;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.records.subjectaccess.SubjectAccessService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The four steps of a subject access request: search, select, choose names, download. */
@Path("p/{partnership}/subject-access")
@Controller
@RequestScoped
public class SubjectAccessController extends AbstractController {
  @Inject SubjectAccessService subjectAccessService;

  /** The empty search form. */
  @GET
  public Response start() {
    return search(businessUnit(), new SubjectAccessForm(FormData.empty()), List.of());
  }

  /** The step that was asked for, or the first earlier one that has an error. */
  @POST
  @HasPreview
  @RateLimited(RateLimit.COMPARISON)
  public Response step(MultivaluedMap<String, String> fields) {
    Caller caller = businessUnit();
    SubjectAccessForm form = new SubjectAccessForm(new FormData(fields));
    String step = form.fields().text(SubjectAccessForm.STEP);
    if (step.equals("search") || !form.searchErrors().isEmpty()) {
      return search(caller, form, form.searchErrors());
    }
    if (!step.equals("choose") && !step.equals("download")) {
      return results(caller, form, List.of());
    }
    if (!form.selectionErrors().isEmpty()) {
      return results(caller, form, form.selectionErrors());
    }
    BundlePreview preview =
        subjectAccessService
            .preview(caller.user(), form.selection())
            .orElseThrow(NotFoundException::new);
    List<FieldError> errors = form.redactionErrors();
    return step.equals("choose") || !errors.isEmpty()
        ? show(
            caller,
            "choose",
            "Choose files and names",
            errors,
            ChoicesPage.of(url(), form, preview, errors))
        : show(
            caller,
            "download",
            "Download the bundle",
            errors,
            DownloadPage.of(url(), form, preview));
  }

  private Response search(Caller caller, SubjectAccessForm form, List<FieldError> errors) {
    return show(
        caller, "search", "Subject access request", errors, SearchPage.of(url(), form, errors));
  }

  private Response results(Caller caller, SubjectAccessForm form, List<FieldError> errors) {
    SubjectAccessResults results =
        subjectAccessService
            .search(caller.user(), form.query(), form.page())
            .orElseThrow(NotFoundException::new);
    ResultsPage page = ResultsPage.of(Urls.of("p", partnership), form, results, errors);
    return show(caller, "results", "Select what to include", errors, page);
  }

  private Response show(
      Caller caller, String template, String title, List<FieldError> errors, Object view) {
    return PageResponses.show(
        errors.isEmpty() ? 200 : 422,
        "subjectaccess/" + template + ".vm",
        Page.of(caller, MenuSection.SUBJECT_ACCESS, title).failing(!errors.isEmpty()),
        view);
  }

  private Caller businessUnit() {
    Caller caller = caller();
    if (!subjectAccessService.isAllowed(caller.user())) {
      throw new NotFoundException();
    }
    return caller;
  }

  private String url() {
    return Urls.of("p", partnership, "subject-access");
  }
}
