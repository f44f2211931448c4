package org.candour.api.edge;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;
import org.candour.api.identity.TokenProfileParser;
import org.candour.api.problem.Problems;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.casework.people.AccountProfile;
import org.candour.casework.request.Caller;
import org.candour.edge.SignIns;
import org.candour.operating.sandbox.SandboxState;
import org.candour.operating.sandbox.Sandboxing;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.eclipse.microprofile.jwt.JsonWebToken;

/**
 * Who asks. The token says which person and grants nothing: what they may do in a partnership comes
 * from their appointments there.
 */
@RequestScoped
public class ApiCallers {
  @Inject JsonWebToken token;
  @Inject Casework casework;
  @Inject Sandboxing sandboxing;
  @Inject Instance<SignIns> demoUsers;

  /** Returns the ID of the authenticated user. */
  public PersonId person() {
    return PersonId.of(token.getSubject()).orElseThrow(() -> new Stopped(Problems.notSignedIn()));
  }

  /** The caller's name and email address, for accepting an invitation. */
  public AccountProfile profile() {
    return demoUsers.isResolvable() && demoUsers.get().invented(person().value())
        ? AccountProfile.DEMO
        : TokenProfileParser.parse(token.getRawToken());
  }

  /**
   * Returns the authenticated user in the partnership named by the URL. In a sandbox, returns the
   * person they are impersonating, as the pages do.
   */
  public Who in(String partnership) {
    PartnershipId p = partnership(partnership).orElseThrow(Stopped::notFound);
    return new Who(
        p, sandboxing.enter(p, person()).flatMap(SandboxState::plays).orElseGet(this::person));
  }

  /**
   * Returns the caller's access in the partnership. Responds 404 if they have no role there, as if
   * it did not exist.
   */
  public Caller caller(String partnership) {
    return casework.partnerships().caller(in(partnership)).orElseThrow(Stopped::notFound);
  }

  private static Optional<PartnershipId> partnership(String slug) {
    try {
      return Optional.of(new PartnershipId(slug));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
