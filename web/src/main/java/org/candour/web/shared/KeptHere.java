package org.candour.web.shared;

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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.casework.secret.Secret;
import org.candour.edge.PublicAddress;
import org.candour.edge.SessionCookie;
import org.candour.signin.KeptForm;
import org.candour.signin.KeptForms;
import org.candour.signin.KeptForms.Content;
import org.candour.signin.KeptForms.Purpose;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Saves and restores forms for the user of this browser. Their key is held in a cookie, so they
 * cannot be read from another browser.
 */
@ApplicationScoped
public class KeptHere {
  private static final String NAME = "candour-kept";

  /**
   * The size limit for saving a form. After a larger one, such as a whole policy, going back
   * resubmits it.
   */
  private static final int LONGEST = 256 * 1024;

  @Inject KeptForms forms;

  /** The URL that restores a saved form, and the {@code Set-Cookie} header value with its key. */
  public record WayBack(String address, String cookie) {}

  /** A user in a partnership. */
  private record Whose(PartnershipId partnership, PersonId person) {
    /**
     * Returns the request's user, or empty if it is unauthenticated or outside a partnership's
     * pages.
     */
    static Optional<Whose> of(HttpServletRequest request) {
      Principal person = request.getUserPrincipal();
      String[] path = request.getRequestURI().split("/", 4);
      if (person == null || path.length < 4 || !path[1].equals("p")) {
        return Optional.empty();
      }
      try {
        return Optional.of(new Whose(new PartnershipId(path[2]), new PersonId(person.getName())));
      } catch (IllegalArgumentException notOne) {
        return Optional.empty();
      }
    }
  }

  /** Whether the request is a browser navigation. Other clients have no Back button. */
  static boolean isShown(HttpServletRequest request) {
    return "navigate".equals(request.getHeader("Sec-Fetch-Mode"));
  }

  /** Whether the request's form is the final submission and not a preview. */
  public static boolean isToBeDone(HttpServletRequest request) {
    return SentForm.whole(request)
        .filter(form -> form.fields().getOrDefault("stage", List.of()).contains("send"))
        .isPresent();
  }

  /**
   * Saves the request's form so that the user can return to its response. Returns empty if the CSRF
   * token is invalid, the form is too large, the request is not a browser navigation, or the user
   * has no role in the partnership.
   */
  public Optional<WayBack> wayBack(Purpose purpose, HttpServletRequest request) {
    String address = request.getRequestURI();
    Secret browser = browser(request).orElseGet(Secret::made);
    return Whose.of(request)
        .filter(whose -> isShown(request) && SentForm.length(request) <= LONGEST)
        .flatMap(
            whose ->
                SentForm.whole(request)
                    .filter(form -> CsrfCookie.ofThisService().ours(request, form.token()))
                    .map(form -> new Content(address, form.title(), form.fields()))
                    .flatMap(
                        its ->
                            forms.keep(purpose, whose.partnership(), whose.person(), browser, its)))
        .map(id -> new WayBack(address + "?" + Refilling.PARAMETER + "=" + id, cookie(browser)));
  }

  /** Returns the saved form with which the page's URL asks to be refilled. */
  Optional<KeptForm> written(HttpServletRequest request) {
    return named(request, purpose -> purpose != Purpose.ANSWERED);
  }

  private Optional<KeptForm> named(HttpServletRequest request, Predicate<Purpose> purposes) {
    return Optional.ofNullable(request.getParameter(Refilling.PARAMETER))
        .filter(id -> purposes.test(Purpose.of(id)))
        .flatMap(
            id ->
                Whose.of(request)
                    .flatMap(its -> find(its.partnership(), its.person(), id, request)));
  }

  /** Returns the saved form that a preview URL refers to, re-encoded as a request body. */
  public Optional<byte[]> answered(HttpServletRequest request) {
    return named(request, purpose -> purpose == Purpose.ANSWERED)
        .filter(form -> form.address().equals(request.getRequestURI()))
        .flatMap(
            form -> CsrfCookie.ofThisService().held(request).map(token -> asSent(form, token)));
  }

  private static byte[] asSent(KeptForm form, String token) {
    Map<String, List<String>> all = new LinkedHashMap<>(form.fields());
    all.put(LateForm.TOKEN, List.of(token));
    all.put(LateForm.TITLE, List.of(form.title()));
    return all.entrySet().stream()
        .flatMap(
            field -> field.getValue().stream().map(one -> plain(field.getKey()) + "=" + plain(one)))
        .collect(Collectors.joining("&"))
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String plain(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /**
   * Returns the user's forms that were submitted after their session expired, in any partnership.
   */
  public List<KeptForm> of(PersonId person, HttpServletRequest request) {
    return browser(request).map(b -> forms.of(person, b)).orElse(List.of());
  }

  private Optional<KeptForm> find(
      PartnershipId partnership, PersonId person, String id, HttpServletRequest request) {
    return browser(request).flatMap(b -> forms.find(partnership, person, b, id));
  }

  /** Deletes a saved form that was discarded or resubmitted. */
  public void drop(PartnershipId partnership, PersonId person, String id) {
    forms.drop(partnership, person, id);
  }

  /**
   * Saves a form.
   *
   * @return the {@code Set-Cookie} header value with its key; empty if the user has no role in the
   *     partnership
   */
  Optional<String> keep(
      PartnershipId partnership,
      PersonId person,
      HttpServletRequest request,
      String address,
      String title,
      Map<String, List<String>> fields) {
    Secret browser = browser(request).orElseGet(Secret::made);
    return forms.keep(partnership, person, browser, address, title, fields)
        ? Optional.of(cookie(browser))
        : Optional.empty();
  }

  /** Returns the free text that the user wrote, as far as it can be identified. */
  public static List<String> texts(KeptForm form) {
    return Refilling.texts(form.fields());
  }

  /** Returns the names of the files submitted with the form, which must be selected again. */
  public static List<String> files(KeptForm form) {
    return form.fields().getOrDefault(LateForm.FILES, List.of());
  }

  private static Optional<Secret> browser(HttpServletRequest request) {
    return SessionCookie.value(request, PublicAddress.ofThisService().cookieName(NAME))
        .flatMap(Secret::of);
  }

  private String cookie(Secret browser) {
    PublicAddress address = PublicAddress.ofThisService();
    return address.cookieName(NAME)
        + "="
        + browser.words()
        + address.cookieAttributes("Lax")
        + "; Max-Age="
        + forms.keptFor().toSeconds();
  }
}
