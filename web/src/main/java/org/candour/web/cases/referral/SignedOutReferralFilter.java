package org.candour.web.cases.referral;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.people.auth.SessionState;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/**
 * Leads a visitor from the referral address to the public form, if that is on. A user whose session
 * has timed out is asked to sign in again, as on any page.
 */
@Provider
@Priority(Priorities.AUTHENTICATION - 1)
public class SignedOutReferralFilter implements ContainerRequestFilter {
  @Context @Nullable ResourceInfo resource;

  @Inject PublicReferralService referrals;

  @Override
  public void filter(ContainerRequestContext request) {
    if (resource == null
        || !ReferralController.class.equals(resource.getResourceClass())
        || !request.getMethod().equals(HttpMethod.GET)
        || request.getUriInfo().getPathParameters().containsKey("draft")
        || !isVisitor(request)) {
      return;
    }
    String partnership = request.getUriInfo().getPathParameters().getFirst("partnership");
    if (referrals.form(partnership).isPresent()) {
      request.abortWith(PageResponses.redirectTo(ReferralUrls.publicForm(partnership)));
    }
  }

  private static boolean isVisitor(ContainerRequestContext request) {
    boolean timedOut =
        request.getProperty(SessionState.OF_REQUEST) instanceof SessionState session
            && session.status() != SessionState.Standing.SIGNED_OUT;
    return request.getSecurityContext().getUserPrincipal() == null
        && request.getProperty(SessionState.NOT_KNOWN) == null
        && !timedOut;
  }
}
