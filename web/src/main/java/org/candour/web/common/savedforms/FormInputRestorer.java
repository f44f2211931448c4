package org.candour.web.common.savedforms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.web.common.HtmlEscapingHandler;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Restores the input that a user had entered when their session ended or they left the page.
 *
 * <p>The page is rendered afresh and the saved values are put into its fields. Nothing is
 * submitted, and the page's own state, such as the version seen and the idempotency key, is
 * current.
 */
@ApplicationScoped
public class FormInputRestorer {
  /** Query parameter holding the ID of the saved form to restore. */
  static final String PARAMETER = "kept";

  private static final String MAIN = "id=\"main-content\">";

  /** The start of the page's content, below any full-width banner. */
  private static final String CONTENT = "<div class=\"govuk-main-wrapper\">";

  /** Path prefixes under which a form's action URL also serves a page on GET. */
  private static final Pattern BACK_URL_PATHS = Pattern.compile("/(p|operator)/");

  @Inject SavedForms savedForms;
  @Inject TemplateRenderer templates;

  public String refill(String page, HttpServletRequest request) {
    return request.getMethod().equals("GET")
        ? savedForms
            .formToRefill(request)
            .map(form -> refilled(page, request.getRequestURI(), form))
            .orElse(page)
        : page;
  }

  /**
   * Adds to a POST response the URL to load when the user navigates back to it, because browsers do
   * not repeat a POST.
   *
   * @param done whether the action succeeded; if not, and the page shows the form again, the input
   *     is saved and restored at that URL
   * @param setCookie receives any {@code Set-Cookie} header for the response
   */
  public String addBackUrl(
      String page, boolean done, HttpServletRequest request, Consumer<String> setCookie) {
    String here = request.getRequestURI();
    if (!request.getMethod().equals("POST") || !BACK_URL_PATHS.matcher(here).lookingAt()) {
      return page;
    }
    boolean written = !done && RefilledForm.containsForm(page, here);
    Optional<DraftToken> draft =
        FormBodyFilter.postedForm(request).flatMap(form -> DraftToken.in(form.fields()));
    if (written && draft.isPresent()) {
      return withBackUrl(page, draft.get().resumeUrl());
    }
    Optional<SavedForms.SavedFormLink> kept =
        written ? this.savedForms.saveForBack(Purpose.GIVEN_BACK, request) : Optional.empty();
    kept.ifPresent(way -> setCookie.accept(way.cookie()));
    return written && kept.isEmpty() // not saved, so leave the browser able to resubmit
        ? page
        : withBackUrl(page, kept.map(SavedForms.SavedFormLink::address).orElse(here));
  }

  private static String withBackUrl(String page, String url) {
    return page.replace(
        MAIN, "id=\"main-content\" data-back=\"" + HtmlEscapingHandler.escape(url) + "\">");
  }

  private String refilled(String page, String here, SavedForm form) {
    RefilledForm refilledForm = RefilledForm.of(page, here, form);
    String note =
        templates.render(
            "common/refilled.vm",
            Map.of(
                "late",
                Purpose.of(form.id()) == Purpose.TOO_LATE,
                "placed",
                refilledForm.placed(),
                "texts",
                refilledForm.left(),
                "files",
                SavedForms.files(form)));
    return withNotice(refilledForm.page(), note);
  }

  /** Puts a notice at the top of a page's content. */
  static String withNotice(String page, String notice) {
    int main = page.indexOf(CONTENT);
    return main < 0
        ? page
        : new StringBuilder(page).insert(main + CONTENT.length(), notice).toString();
  }

  /** Returns the values that look like free text, meaning those that contain whitespace. */
  static List<String> freeTexts(Map<String, List<String>> fields) {
    return fields.entrySet().stream()
        .filter(field -> !field.getKey().equals(RawPostedForm.FILES))
        .flatMap(field -> field.getValue().stream())
        .map(String::strip)
        .filter(t -> t.chars().anyMatch(Character::isWhitespace))
        .toList();
  }
}
