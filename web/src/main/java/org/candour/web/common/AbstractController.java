package org.candour.web.common;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * The context of a request for a page or a download: who asks, and about which partnership and
 * case. Nothing is cached, so a view that is opened after a command shows its result.
 */
public abstract class AbstractController {

  /** The partnership in the URL; empty if it names none. */
  @PathParam("partnership")
  @DefaultValue("")
  protected String partnership = "";

  /** The reference of the case in the URL; empty if it names none. */
  @PathParam("reference")
  @DefaultValue("")
  protected String reference = "";

  @Context
  @SuppressWarnings("NullAway.Init")
  private SecurityContext security;

  @Inject private PartnershipService partnerships;
  @Inject private CaseService cases;
  @Inject private MeetingService meetings;
  @Inject private InstantSource serviceClock;

  /** Returns the signed-in user in the partnership. */
  protected TenantUser user() {
    // A sandbox persona is a plain principal. Any other is refused if its account was replaced.
    return principal() instanceof AccountPrincipal signedIn
        ? signedIn.in(partnershipId())
        : new TenantUser(partnershipId(), account(), Optional.of(account()));
  }

  /** Returns the user's roles in the partnership, or responds 404 if they have none. */
  protected Caller caller() {
    return partnerships.caller(user()).orElseThrow(NotFoundException::new);
  }

  /** Returns the signed-in account, which {@link #user} resolves to a person. */
  protected PersonId account() {
    return new PersonId(principal().getName());
  }

  protected Principal principal() {
    return security.getUserPrincipal();
  }

  /** Returns the user's view of the case, or responds 404 if they have no access to it. */
  protected CaseView openCase() {
    return openCase(ReadKind.CASE);
  }

  /** Opens the case for a request that reads more than the case itself. */
  protected CaseView openCase(ReadKind kind) {
    return cases.view(user(), reference, kind).orElseThrow(NotFoundException::new);
  }

  /** Returns the user's view of a meeting, or responds 404 if they have no access to it. */
  protected MeetingView openMeeting(String body, String meeting) {
    return meetings.view(user(), body, meeting).orElseThrow(NotFoundException::new);
  }

  protected Instant now() {
    return Clocks.now(serviceClock);
  }

  /** Responds 404 unless the view allows the page, which does not reveal that it exists. */
  protected static void require(boolean allowed) {
    if (!allowed) {
      throw new NotFoundException();
    }
  }

  protected PartnershipId partnershipId() {
    try {
      return new PartnershipId(partnership);
    } catch (IllegalArgumentException malformed) {
      throw new NotFoundException(malformed);
    }
  }
}
