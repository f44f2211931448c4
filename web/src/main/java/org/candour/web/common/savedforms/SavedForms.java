package org.candour.web.common.savedforms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.crypto.Secret;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService;
import org.candour.application.people.auth.SavedFormService.Content;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.PublicUrl;
import org.candour.http.ServiceCookie;
import org.candour.http.SessionCookie;
import org.candour.web.common.CsrfCookie;

/**
 * Saves and restores forms for the user of this browser. Their key is held in a cookie, so they
 * cannot be read from another browser.
 */
@ApplicationScoped
public class SavedForms {
  /**
   * The size limit for saving a form. After a larger one, such as a whole policy, going back
   * resubmits it.
   */
  private static final int MAX_FORM_BYTES = 256 * 1024;

  @Inject SavedFormService forms;

  /** The URL that restores a saved form, and the {@code Set-Cookie} header value with its key. */
  public record SavedFormLink(String address, String cookie) {}

  /** A user in a partnership. */
  private record FormOwner(PartnershipId partnership, PersonId person) {
    /**
     * Returns the request's user, or empty if it is unauthenticated or outside a partnership's
     * pages.
     */
    static Optional<FormOwner> of(HttpServletRequest request) {
      Principal person = request.getUserPrincipal();
      String[] path = request.getRequestURI().split("/", 4);
      if (person == null || path.length < 4 || !path[1].equals("p")) {
        return Optional.empty();
      }
      try {
        return Optional.of(
            new FormOwner(new PartnershipId(path[2]), new PersonId(person.getName())));
      } catch (IllegalArgumentException notOne) {
        return Optional.empty();
      }
    }
  }

  /** Whether the request is a browser navigation. Other clients have no Back button. */
  static boolean isNavigation(HttpServletRequest request) {
    return "navigate".equals(request.getHeader("Sec-Fetch-Mode"));
  }

  /** Whether the request's form is the final submission and not a preview. */
  public static boolean isFinalSubmission(HttpServletRequest request) {
    return FormBodyFilter.postedForm(request)
        .filter(form -> form.fields().getOrDefault("stage", List.of()).contains("send"))
        .isPresent();
  }

  /**
   * Saves the request's form so that the user can return to its response. Returns empty if the CSRF
   * token is invalid, the form is too large, the request is not a browser navigation, or the user
   * has no role in the partnership.
   */
  public Optional<SavedFormLink> saveForBack(Purpose purpose, HttpServletRequest request) {
    String address = request.getRequestURI();
    Secret browser = browserKey(request).orElseGet(Secret::generate);
    return FormOwner.of(request)
        .filter(whose -> isNavigation(request) && FormBodyFilter.length(request) <= MAX_FORM_BYTES)
        .flatMap(
            whose ->
                FormBodyFilter.postedForm(request)
                    .filter(form -> CsrfCookie.ofThisService().isValid(request, form.token()))
                    .map(form -> new Content(address, form.title(), form.fields()))
                    .flatMap(
                        content ->
                            forms.save(
                                purpose, whose.partnership(), whose.person(), browser, content)))
        .map(id -> new SavedFormLink(DraftToken.resumeUrl(urlOf(request), id), cookie(browser)));
  }

  /**
   * Returns the request's URL with its query, which may name the form, but without a saved form's
   * id.
   */
  public static String urlOf(HttpServletRequest request) {
    String query =
        FormDrafts.queryParts(request)
            .filter(parameter -> !parameter.startsWith(FormInputRestorer.PARAMETER + "="))
            .collect(Collectors.joining("&"));
    return request.getRequestURI() + (query.isEmpty() ? "" : "?" + query);
  }

  /** Returns the saved form with which the page's URL asks to be refilled. */
  Optional<SavedForm> formToRefill(HttpServletRequest request) {
    return findByUrl(
        request, purpose -> purpose == Purpose.TOO_LATE || purpose == Purpose.GIVEN_BACK);
  }

  private Optional<SavedForm> findByUrl(HttpServletRequest request, Predicate<Purpose> purposes) {
    return Optional.ofNullable(request.getParameter(FormInputRestorer.PARAMETER))
        .filter(id -> purposes.test(Purpose.of(id)))
        .flatMap(
            id ->
                FormOwner.of(request)
                    .flatMap(
                        formOwner ->
                            find(formOwner.partnership(), formOwner.person(), id, request)));
  }

  /** Returns the saved form that a preview URL refers to, re-encoded as a request body. */
  public Optional<byte[]> previewBody(HttpServletRequest request) {
    return findByUrl(request, purpose -> purpose == Purpose.ANSWERED)
        .filter(form -> form.address().equals(request.getRequestURI()))
        .flatMap(
            form ->
                CsrfCookie.ofThisService()
                    .currentToken(request)
                    .map(token -> encodeBody(form, token)));
  }

  private static byte[] encodeBody(SavedForm form, String token) {
    Map<String, List<String>> all = new LinkedHashMap<>(form.fields());
    all.put(RawPostedForm.TOKEN, List.of(token));
    all.put(RawPostedForm.TITLE, List.of(form.title()));
    return encode(all);
  }

  /** Returns fields as a URL-encoded body. */
  static byte[] encode(Map<String, List<String>> all) {
    return all.entrySet().stream()
        .flatMap(
            field ->
                field.getValue().stream()
                    .map(value -> encode(field.getKey()) + "=" + encode(value)))
        .collect(Collectors.joining("&"))
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /**
   * Returns the user's forms that were submitted after their session expired, in any partnership.
   */
  public List<SavedForm> of(PersonId person, HttpServletRequest request) {
    return browserKey(request).map(b -> forms.of(person, b)).orElse(List.of());
  }

  private Optional<SavedForm> find(
      PartnershipId partnership, PersonId person, String id, HttpServletRequest request) {
    return browserKey(request).flatMap(b -> forms.find(partnership, person, b, id));
  }

  /** Deletes a saved form that was discarded or resubmitted. */
  public void delete(PartnershipId partnership, PersonId person, String id) {
    forms.drop(partnership, person, id);
  }

  /**
   * Saves a form.
   *
   * @return the {@code Set-Cookie} header value with its key; empty if the user has no role in the
   *     partnership
   */
  Optional<String> save(
      PartnershipId partnership,
      PersonId person,
      HttpServletRequest request,
      String address,
      String title,
      Map<String, List<String>> fields) {
    Secret browser = browserKey(request).orElseGet(Secret::generate);
    return forms.save(partnership, person, browser, address, title, fields)
        ? Optional.of(cookie(browser))
        : Optional.empty();
  }

  /** Returns the free text that the user wrote, as far as it can be identified. */
  public static List<String> texts(SavedForm form) {
    return Purpose.of(form.id()) == Purpose.DRAFT
        ? DraftAnswers.of(form).textsOutside(Set.of())
        : FormInputRestorer.freeTexts(form.fields());
  }

  /** Returns the names of the files submitted with the form, which must be selected again. */
  public static List<String> files(SavedForm form) {
    return form.fields().getOrDefault(RawPostedForm.FILES, List.of());
  }

  private static Optional<Secret> browserKey(HttpServletRequest request) {
    return SessionCookie.value(request, ServiceCookie.SAVED_FORMS.nameAt(PublicUrl.fromConfig()))
        .flatMap(Secret::of);
  }

  private String cookie(Secret browser) {
    PublicUrl address = PublicUrl.fromConfig();
    return ServiceCookie.SAVED_FORMS.nameAt(address)
        + "="
        + browser.value()
        + address.cookieAttributes("Lax")
        + "; Max-Age="
        + forms.retention().toSeconds();
  }
}
