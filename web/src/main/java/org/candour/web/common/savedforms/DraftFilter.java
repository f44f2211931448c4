package org.candour.web.common.savedforms;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.WriteConflictException;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.PageModel;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the draft of a submitted form that was accepted, and saves the draft of one that was not:
 * refused, previewed or shown again. A form was accepted if {@link FormFlow} says so, or if it is
 * answered with a redirect that does not keep its draft.
 */
@Provider
@Priority(Priorities.USER + 1)
public class DraftFilter implements ContainerResponseFilter {

  private static final Logger LOG = Logger.getLogger(DraftFilter.class.getName());

  private static final String ACCEPTED = DraftFilter.class.getName();

  private static final Set<Integer> NOT_ACCEPTED_STATUSES = Set.of(200, 303, 409, 422, 428);

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject FormDrafts drafts;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    boolean keeps = response.getHeaders().remove(FormFlow.KEEPS_DRAFT) != null;
    boolean ends = response.getHeaders().remove(FormFlow.ENDS_DRAFT) != null;
    boolean accepted =
        !keeps && (ends || response.getStatus() == Response.Status.SEE_OTHER.getStatusCode());
    request.setProperty(ACCEPTED, accepted);
    if (!http.getMethod().equals(HttpMethod.POST)
        || http.getUserPrincipal() == null
        || !http.getRequestURI().startsWith("/p/")) {
      return;
    }
    Optional<RawPostedForm> form =
        FormBodyFilter.postedForm(http)
            .filter(posted -> CsrfCookie.ofThisService().isValid(http, posted.token()));
    Optional<DraftToken> token = form.flatMap(posted -> DraftToken.in(posted.fields()));
    if (token.isEmpty()) {
      return;
    }
    PersonId account = new PersonId(http.getUserPrincipal().getName());
    try {
      if (accepted) {
        drafts.complete(account, token.get());
      } else if (NOT_ACCEPTED_STATUSES.contains(response.getStatus())) {
        drafts.save(account, unsaved(form.orElseThrow(), ends, response.getEntity()));
      }
    } catch (DatabaseUnavailableException | WriteConflictException unavailable) {
      // The user must still learn what became of the form itself.
      LOG.warning("A draft could not be updated, because the database was unavailable");
    }
  }

  /**
   * Returns the answers that are still to be saved. A form that is shown again after a command has
   * succeeded shows only those, and its draft must not offer the others a second time.
   */
  static RawPostedForm unsaved(RawPostedForm sent, boolean succeeded, @Nullable Object answer) {
    return succeeded
            && answer instanceof PageModel page
            && page.variables().get("form") instanceof FormView shown
            && shown.data().fields().containsKey(DraftToken.FIELD)
        ? new RawPostedForm(sent.token(), sent.title(), shown.data().fields())
        : sent;
  }

  /** Whether this request's form was accepted, so that its page shows stored values again. */
  public static boolean wasAccepted(HttpServletRequest request) {
    return Boolean.TRUE.equals(request.getAttribute(ACCEPTED));
  }
}
