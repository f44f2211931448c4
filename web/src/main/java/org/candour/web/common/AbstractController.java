package org.candour.web.common;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.security.Principal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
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
@RequestScoped
public abstract class AbstractController {

  // The ids in the URL. Each is empty if the path has no such parameter.
  protected String partnership = "";
  protected String reference = "";
  protected String review = "";
  protected String step = "";
  protected String agency = "";
  protected String body = "";
  protected String meeting = "";

  @Context
  @SuppressWarnings("NullAway.Init")
  private SecurityContext security;

  @Context
  @SuppressWarnings("NullAway.Init")
  private UriInfo address;

  @Context
  @SuppressWarnings("NullAway.Init")
  protected HttpServletRequest request;

  @Inject protected PartnershipService partnershipService;
  @Inject protected CaseService caseService;
  @Inject protected MeetingService meetingService;
  @Inject private InstantSource serviceClock;

  /** Not {@code @PathParam}: Jersey would look up a converter for each field on every request. */
  @PostConstruct
  void readPath() {
    MultivaluedMap<String, String> path = address.getPathParameters();
    UnaryOperator<String> id = name -> Objects.requireNonNullElse(path.getFirst(name), "");
    partnership = id.apply("partnership");
    reference = id.apply("reference");
    review = id.apply("review");
    step = id.apply("step");
    agency = id.apply("agency");
    body = id.apply("body");
    meeting = id.apply("meeting");
  }

  /** Returns the signed-in user in the partnership. */
  protected TenantUser user() {
    // A sandbox persona is a plain principal. Any other is refused if its account was replaced.
    return principal() instanceof AccountPrincipal signedIn
        ? signedIn.in(partnershipId())
        : new TenantUser(partnershipId(), account(), Optional.of(account()));
  }

  /** Returns the user's roles in the partnership, or responds 404 if they have none. */
  protected Caller caller() {
    return partnershipService.caller(user()).orElseThrow(NotFoundException::new);
  }

  /** Returns the signed-in account, which {@link #user} resolves to a person. */
  protected PersonId account() {
    return new PersonId(principal().getName());
  }

  /** Returns the parameters in the query of the URL. */
  protected MultivaluedMap<String, String> query() {
    return address.getQueryParameters();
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
    return caseService.view(user(), reference, kind).orElseThrow(NotFoundException::new);
  }

  /** Returns the user's view of a meeting, or responds 404 if they have no access to it. */
  protected MeetingView openMeeting(String body, String meeting) {
    return meetingService.view(user(), body, meeting).orElseThrow(NotFoundException::new);
  }

  /** Returns what a service found, or responds 404. */
  protected static <T> T found(Optional<T> result) {
    return result.orElseThrow(NotFoundException::new);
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
    return found(PartnershipId.parse(partnership));
  }
}
