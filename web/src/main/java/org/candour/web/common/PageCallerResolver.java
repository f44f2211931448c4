package org.candour.web.common;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Resolves the caller of a page request: the user from the security context and the partnership
 * from the URL. Stateless.
 */
@ApplicationScoped
public class PageCallerResolver {
  @Inject Casework casework;

  /** Returns the caller's access in the partnership, or responds 404 if they have no role there. */
  public Caller requireCaller(String partnership, SecurityContext security) {
    return casework
        .partnerships()
        .caller(tenantUser(partnership, security))
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the caller's view of a case, or responds 404 if they have no access to it. */
  public CaseView openCase(String partnership, String reference, SecurityContext security) {
    return openCase(partnership, reference, ReadKind.CASE, security);
  }

  /** Returns the caller's view of a case, for a request that reads more than the case itself. */
  public CaseView openCase(
      String partnership, String reference, ReadKind kind, SecurityContext security) {
    return casework
        .cases()
        .view(tenantUser(partnership, security), reference, kind)
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the caller's view of a meeting, or responds 404 if they have no access to it. */
  public MeetingView openMeeting(
      String partnership, String body, String meeting, SecurityContext security) {
    return casework
        .meetings()
        .view(tenantUser(partnership, security), body, meeting)
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the signed-in user in the partnership named by the URL. */
  public static TenantUser tenantUser(String partnership, SecurityContext security) {
    // A sandbox persona is a plain principal. Any other is refused if its account was replaced.
    return security.getUserPrincipal() instanceof AccountPrincipal account
        ? account.in(id(partnership))
        : new TenantUser(id(partnership), person(security), Optional.of(person(security)));
  }

  /** Returns the signed-in account. {@link #tenantUser} resolves it to a person. */
  public static PersonId person(SecurityContext security) {
    return new PersonId(security.getUserPrincipal().getName());
  }

  private static PartnershipId id(String partnership) {
    try {
      return new PartnershipId(partnership);
    } catch (IllegalArgumentException notOne) {
      throw new NotFoundException(notOne);
    }
  }
}
