package org.candour.application.cases.returns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.pathway.Owner;
import org.candour.engine.assessment.StepStatus;

/**
 * The business unit's side of agency returns: requesting them, chasing them and whom to contact.
 */
public record ReturnRequestService(CommandRunner runner, QueryRunner queries) {

  /**
   * The contact whom a command named.
   *
   * @param emailed whether they are emailed the request or an invitation
   * @param link their invitation link, if it has to be passed on by hand
   */
  public record NamedContact(
      String name, boolean invited, boolean emailed, Optional<IssuedInvitationLink> link) {}

  /** Returns the prefix of the fields in reasons about an agency's new contact. */
  public static String contactField(String agency) {
    return "newContacts." + agency + ".";
  }

  /** Returns the prefix of the fields in reasons about a new organisation, counting from 0. */
  public static String organisationField(int index) {
    return "organisations[" + index + "].";
  }

  /** Executes the command. A repeat of an earlier request changes nothing and has no receipt. */
  public Outcome<Optional<RequestReceipt>> execute(
      TenantUser user, String reference, ReturnRequestCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) ->
            Optional.of(new ReturnRequestHandler(context, reference, command).execute()),
        () -> Optional.of(Optional.empty()));
  }

  /**
   * Returns who can respond for each agency that is asked in the case, by agency id. It is empty
   * outside the business unit.
   */
  public Map<String, Respondents> respondents(TenantUser user, String reference) {
    return queries
        .find(
            user,
            request ->
                request
                    .open(reference)
                    .filter(opened -> request.caller().canManageCases())
                    .map(opened -> respondents(request, opened)))
        .orElse(Map.of());
  }

  /**
   * Like {@link #respondents}, for the agencies whose returns are outstanding, within an open
   * request.
   */
  public static Map<String, Respondents> outstandingRespondents(
      RequestContext request, RequestContext.OpenedCase opened) {
    List<String> outstanding =
        opened.assessment().reviews().stream()
            .flatMap(review -> review.steps().stream())
            .filter(step -> step.step().owner() instanceof Owner.ByAgency)
            .filter(step -> step.state() == StepStatus.State.OPEN)
            .flatMap(step -> step.awaited().stream())
            .distinct()
            .toList();
    if (outstanding.isEmpty() || !request.caller().canManageCases()) {
      return Map.of();
    }
    RespondentFinder finder = new RespondentFinder(request, opened.row());
    return outstanding.stream().collect(Collectors.toUnmodifiableMap(agency -> agency, finder::of));
  }

  private static Map<String, Respondents> respondents(
      RequestContext request, RequestContext.OpenedCase opened) {
    RespondentFinder finder = new RespondentFinder(request, opened.row());
    return opened.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .flatMap(step -> step.agencies().stream())
        .distinct()
        .collect(Collectors.toUnmodifiableMap(agency -> agency, finder::of));
  }

  /**
   * Changes the request to one agency: its contact, its due date, closing it or restricting it. The
   * result is empty unless it named a contact just now.
   */
  public Outcome<Optional<NamedContact>> change(
      TenantUser user, String reference, ReturnChangeCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> new ReturnChangeHandler(context, reference, command).execute(),
        () -> Optional.of(Optional.empty()));
  }
}
