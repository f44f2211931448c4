package org.candour.api.common.filter;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.Problems;
import org.candour.api.people.auth.TokenProfileParser;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.sandbox.SandboxService;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.eclipse.microprofile.jwt.JsonWebToken;

/**
 * Who asks. The token says which person and grants nothing: what they may do in a partnership comes
 * from their appointments there.
 */
@RequestScoped
public class ApiCallerResolver {
  @Inject JsonWebToken token;
  @Inject Casework casework;
  @Inject SandboxService sandboxing;
  @Inject Instance<DemoSignIns> demoUsers;

  /** Returns the authenticated account. {@link #tenantUser} resolves it to a person. */
  public PersonId person() {
    return PersonId.of(token.getSubject())
        .orElseThrow(() -> new ProblemException(Problems.notSignedIn()));
  }

  /** The caller's name and email address, for accepting an invitation. */
  public AccountProfile profile() {
    return demoUsers.isResolvable() && demoUsers.get().isDemoUser(person().value())
        ? AccountProfile.DEMO
        : TokenProfileParser.parse(token.getRawToken());
  }

  /**
   * Returns the authenticated user in the partnership named by the URL. In a sandbox, returns the
   * person they are impersonating, as the pages do.
   */
  public TenantUser tenantUser(String partnership) {
    PartnershipId tenant = partnership(partnership).orElseThrow(ProblemException::notFound);
    return sandboxing
        .enter(tenant, person())
        .flatMap(SandboxState::plays)
        .map(persona -> new TenantUser(tenant, persona))
        .orElseGet(() -> casework.partnerships().signedIn(tenant, person()));
  }

  /**
   * Returns the caller's access in the partnership. Responds 404 if they have no role there, as if
   * it did not exist.
   */
  public Caller caller(String partnership) {
    return casework
        .partnerships()
        .caller(tenantUser(partnership))
        .orElseThrow(ProblemException::notFound);
  }

  private static Optional<PartnershipId> partnership(String slug) {
    try {
      return Optional.of(new PartnershipId(slug));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
