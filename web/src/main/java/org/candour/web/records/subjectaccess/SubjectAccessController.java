package org.candour.web.records.subjectaccess;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.application.records.subjectaccess.SubjectAccessService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** The four steps of a subject access request: search, select, choose names, download. */
@Path("p/{partnership}/subject-access")
public class SubjectAccessController extends AbstractPageController {
  @Inject SubjectAccessService subjectAccessService;

  public record SearchView(String action) {}

  /** The empty search form. */
  @GET
  public Response start() {
    return searchFlow(allowedCaller()).show();
  }

  /** The step that was asked for, or the first earlier one that has an error. */
  @POST
  @HasPreview
  @RateLimited(RateLimit.COMPARISON)
  public Response step(FormData data) {
    Caller caller = allowedCaller();
    SubjectAccessForm request = new SubjectAccessForm(data);
    FormFlow flow =
        searchFlow(caller).check(sent -> request.nameErrors()).controls(SubjectAccessForm.BORN);
    return flow.ifValid(
        data, () -> request.asksFor("search") ? flow.show(data) : selectRecords(caller, request));
  }

  private FormFlow searchFlow(Caller caller) {
    return FormFlow.of(
        "subjectaccess/search.vm",
        layout(caller, "Subject access request"),
        form -> new SearchView(url()));
  }

  private Response selectRecords(Caller caller, SubjectAccessForm request) {
    FormFlow flow =
        FormFlow.of(form -> resultsPage(caller, request)).check(data -> request.selectionErrors());
    return request.asksFor("choose") || request.asksFor("download")
        ? flow.ifValid(request.fields(), () -> chooseNames(caller, request))
        : flow.show(request.fields());
  }

  private FormPage resultsPage(Caller caller, SubjectAccessForm request) {
    SubjectAccessResults results =
        found(subjectAccessService.search(caller.user(), request.query(), request.page()));
    return new FormPage(
        "subjectaccess/results.vm",
        layout(caller, "Select what to include"),
        ResultsPage.of(Urls.of("p", partnership), request, results));
  }

  private Response chooseNames(Caller caller, SubjectAccessForm request) {
    BundlePreview preview = found(subjectAccessService.preview(caller.user(), request.selection()));
    FormFlow flow =
        FormFlow.of(
                "subjectaccess/choose.vm",
                layout(caller, "Choose files and names"),
                form -> ChoicesPage.of(url(), request, preview))
            .check(data -> request.redactionErrors());
    return flow.ifValid(
        request.fields(),
        () ->
            request.asksFor("choose")
                ? flow.show(request.fields())
                : offerDownloads(caller, request, preview));
  }

  private Response offerDownloads(Caller caller, SubjectAccessForm request, BundlePreview preview) {
    return FormFlow.of(
            "subjectaccess/download.vm",
            layout(caller, "Download the bundle"),
            form -> DownloadPage.of(url(), request, preview))
        .show(request.fields());
  }

  private static Page layout(Caller caller, String title) {
    return Page.of(caller, MenuSection.SETTINGS, title);
  }

  private Caller allowedCaller() {
    Caller caller = caller();
    require(subjectAccessService.isAllowed(caller.user()));
    return caller;
  }

  private String url() {
    return Urls.of("p", partnership, "subject-access");
  }
}
