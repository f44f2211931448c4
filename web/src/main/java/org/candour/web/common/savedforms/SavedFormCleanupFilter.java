package org.candour.web.common.savedforms;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a saved form once it has been resubmitted and either accepted or redisplayed with errors,
 * since its text has arrived in both cases. It also deletes a previewed form once that is executed.
 */
@Provider
public class SavedFormCleanupFilter implements ContainerResponseFilter {
  private static final Set<Integer> RECEIVED_STATUSES = Set.of(200, 303, 409, 422);
  private static final int SEE_OTHER = 303;

  /** Finds the id of the saved form in a page's URL. */
  private static final Pattern SAVED_FORM_ID =
      Pattern.compile("[?&]" + FormInputRestorer.PARAMETER + "=([0-9a-z-]{1,40})");

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject SavedForms savedForms;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    Optional<String> partnership =
        first(request.getUriInfo().getPathParameters().get("partnership"));
    if (http.getMethod().equals(HttpMethod.POST)
        && RECEIVED_STATUSES.contains(response.getStatus())
        && partnership.isPresent()
        && http.getUserPrincipal() != null) {
      String person = http.getUserPrincipal().getName();
      first(request.getUriInfo().getQueryParameters().get(FormInputRestorer.PARAMETER))
          .or(() -> completedFormId(response))
          .filter(id -> Purpose.of(id) != Purpose.DRAFT) // left to DraftFilter
          .ifPresent(id -> drop(partnership.get(), person, id));
    }
  }

  /**
   * Returns the id of the saved form in the referring page's URL, unless the response redirects to
   * another preview.
   */
  private Optional<String> completedFormId(ContainerResponseContext response) {
    String next = String.valueOf(response.getHeaders().getFirst(HttpHeaders.LOCATION));
    return response.getStatus() == SEE_OTHER && !SAVED_FORM_ID.matcher(next).find()
        ? Optional.ofNullable(http.getHeader("Referer"))
            .map(SAVED_FORM_ID::matcher)
            .filter(Matcher::find)
            .map(from -> from.group(1))
        : Optional.empty();
  }

  private void drop(String partnership, String person, String id) {
    try {
      savedForms.delete(new PartnershipId(partnership), new PersonId(person), id);
    } catch (IllegalArgumentException notOne) {
      // Invalid partnership id: nothing is saved there, and the page reports 404.
      return;
    }
  }

  private static Optional<String> first(@Nullable List<String> values) {
    return Optional.ofNullable(values).flatMap(v -> v.stream().findFirst());
  }
}
