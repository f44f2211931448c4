package org.candour.web.common.savedforms;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Applies a {@link StaleFormMerge} to a form that edits stored values, after the CSRF check and
 * before its controller. On a conflict it shows the current page with the user's input instead.
 */
@Provider
@Priority(Priorities.USER)
public class StaleFormFilter implements ContainerRequestFilter {
  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject TemplateRenderer templates;
  @Inject FormDrafts drafts;

  /** A question that another person changed, with their answer. */
  public record Conflict(String label, String answer) {}

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    if (!(http.getAttribute(CurrentPageFilter.PAGE) instanceof CurrentPage page)
        || request.getMediaType() == null
        || !request.getMediaType().isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
      return;
    }
    if (page.status() == Response.Status.TOO_MANY_REQUESTS.getStatusCode()
        || page.status() >= 500) {
      throw new WebApplicationException(
          page.status()); // saving unchecked could overwrite a colleague's work
    }
    byte[] body = request.getEntityStream().readAllBytes(); // already buffered within its limit
    request.setEntityStream(new ByteArrayInputStream(body));
    Map<String, List<String>> sent =
        RawPostedForm.read(new ByteArrayInputStream(body), body.length)
            .map(RawPostedForm::all)
            .orElse(Map.of());
    // If the page no longer has the form, its controller says why.
    sent.getOrDefault(FormBaseline.FIELD, List.of()).stream()
        .findFirst()
        .flatMap(FormBaseline::parse)
        .ifPresent(
            opened ->
                EditForm.in(page.html()).stream()
                    .filter(form -> form.is(http.getRequestURI(), opened))
                    .findFirst()
                    .ifPresent(
                        form ->
                            merge(
                                request,
                                page,
                                form,
                                StaleFormMerge.of(opened, sent, form.values()))));
  }

  private void merge(
      ContainerRequestContext request, CurrentPage page, EditForm form, StaleFormMerge merge) {
    if (merge.conflicts().isEmpty()) {
      http.setAttribute(EditFormStamper.CURRENT, form.baseline());
      request.setEntityStream(new ByteArrayInputStream(SavedForms.encode(merge.fields())));
    } else {
      request.abortWith(
          Response.status(Response.Status.CONFLICT)
              .type("text/html;charset=UTF-8")
              .entity(drafts.addTo(conflictPage(page.html(), form, merge, templates), false, http))
              .build());
    }
  }

  /** The page has the current baseline, so submitting it again saves the user's own answers. */
  static String conflictPage(
      String page, EditForm form, StaleFormMerge merge, TemplateRenderer templates) {
    RefilledForm refilled =
        RefilledForm.ofFields(page.substring(form.start(), form.end()), merge.fields());
    String notice =
        templates.render(
            "common/changed.vm",
            Map.of(
                "conflicts",
                merge.conflicts().stream()
                    .map(question -> new Conflict(form.label(question), form.answer(question)))
                    .toList(),
                "texts",
                refilled.left()));
    String before = page.substring(0, form.start());
    // The form may be folded away, and the user must be able to see it.
    int details = before.lastIndexOf("<details");
    if (details > before.lastIndexOf("</details>")) {
      before = new StringBuilder(before).insert(details + "<details".length(), " open").toString();
    }
    return FormInputRestorer.withNotice(
        before.replaceFirst("<title>", "<title>Error: ")
            + refilled.page()
            + page.substring(form.end()),
        notice);
  }
}
