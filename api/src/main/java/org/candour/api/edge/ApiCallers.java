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

  /** The signed-in person. */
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
   * The signed-in person under the partnership of the address. In a sandbox they are whom they play
   * there, as on its pages.
   */
  public Who in(String partnership) {
    PartnershipId p = partnership(partnership).orElseThrow(Stopped::notFound);
    return new Who(
        p, sandboxing.enter(p, person()).flatMap(SandboxState::plays).orElseGet(this::person));
  }

  /** What they hold there; nothing held is as if there were no such partnership. */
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
