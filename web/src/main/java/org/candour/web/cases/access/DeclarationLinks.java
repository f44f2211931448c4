package org.candour.web.cases.access;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Links to the declarations for a case that lead back to the page that the user came from. */
public final class DeclarationLinks {
  private DeclarationLinks() {}

  /** Returns a link for each case that the caller has yet to declare for. */
  public static List<Link> forCases(Caller caller, List<String> references, String returnTo) {
    return references.stream()
        .map(reference -> Link.to(reference, url(caller, reference, returnTo)))
        .toList();
  }

  /** Returns the URL of the caller's own declarations. */
  public static String url(Caller caller, String reference, String returnTo) {
    return CaseHeader.url(caller, reference) + "/declare?next=" + Urls.encode(returnTo);
  }

  /** Redirects the reader of a case to their declarations. */
  public static Response redirect(CaseView view, String returnTo) {
    return PageResponses.redirectTo(url(view.caller(), view.reference(), returnTo));
  }

  /** Returns the URL at which the business unit records another person's declarations. */
  public static String onBehalfOf(
      Caller caller, PersonId person, String reference, String returnTo) {
    return url(caller, reference, returnTo) + "&person=" + Urls.encode(person.value());
  }

  /** Accepts only a plain path in the caller's partnership, to prevent an open redirect. */
  public static Optional<String> returnPath(Caller caller, String next) {
    String partnership = Urls.inPartnership(caller);
    return Optional.of(next)
        .filter(
            path ->
                path.length() < 500
                    && path.startsWith(partnership + "/")
                    && path.matches("(/[A-Za-z0-9_-]+)+"));
  }
}
