package org.candour.application.cases.referral;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.application.cases.CaseService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;

/**
 * Lets the business unit deal with public referrals, and the scrutineer read those that were
 * declined.
 */
public record ReferralInboxService(CommandRunner runner, QueryRunner queries, CaseService cases) {
  /** Erasing from the partnership's journal deletes the stored replies of this topic. */
  private static final String TOPIC = "people";

  public Optional<ReferralInbox> list(TenantUser user, ReferralInbox.Filter filter, int page) {
    return queries.find(user, request -> reader(request).map(reader -> reader.inbox(filter, page)));
  }

  /**
   * Tells the business unit who sent the waiting referrals on a page, by reference, and logs that.
   */
  public Map<String, String> senders(ReferralInbox page) {
    if (!page.canDecline()) {
      return Map.of();
    }
    return queries
        .find(
            page.caller().user(),
            ReadKind.PAPER,
            request -> {
              log(request, "Senders of waiting public referrals");
              return reader(request)
                  .filter(reader -> request.caller().canManageCases())
                  .map(reader -> reader.senders(page.items().rows()));
            })
        .orElse(Map.of());
  }

  /** Returns a referral, and records that in the partnership's access log. */
  public Optional<PublicReferralView> view(TenantUser user, String reference) {
    return queries.find(user, ReadKind.PAPER, request -> viewAndLog(request, reference));
  }

  private static Optional<PublicReferralView> viewAndLog(RequestContext request, String reference) {
    Optional<PublicReferralView> view = reader(request).flatMap(reader -> reader.view(reference));
    if (view.isPresent()) {
      log(request, "Public referral " + reference);
    }
    return view;
  }

  private static void log(RequestContext request, String paper) {
    request.logPaper(paper, Ids.ofPartnership(request.partnership()));
  }

  private static Optional<PublicReferralReader> reader(RequestContext request) {
    return request.caller().canSeePublicReferrals()
        ? Optional.of(new PublicReferralReader(request))
        : Optional.empty();
  }

  /** Turns the public form on or off. Referrals that are waiting can still be decided. */
  public Outcome<ReferralInbox> turn(TenantUser user, boolean on, CommandOptions options) {
    return onInbox(
        user,
        new PublicReferralCommand.SwitchReferralForm(on),
        options,
        handler -> handler.turn(on));
  }

  /** Declines several referrals, and returns those that still wait. */
  public Outcome<ReferralInbox> decline(
      TenantUser user, PublicReferralCommand.DeclineReferrals command, CommandOptions options) {
    return onInbox(
        user, command, options, handler -> handler.decline(command.referrals(), command.reason()));
  }

  private Outcome<ReferralInbox> onInbox(
      TenantUser user,
      PublicReferralCommand command,
      CommandOptions options,
      Consumer<PublicReferralHandler> work) {
    return runner.onPartnership(
        user,
        TOPIC,
        command,
        options,
        context -> {
          work.accept(handler(context));
          return new PublicReferralReader(context.reloaded().request())
              .inbox(ReferralInbox.Filter.WAITING, 1);
        },
        () -> list(user, ReferralInbox.Filter.WAITING, 1));
  }

  public Outcome<PublicReferralView> execute(
      TenantUser user, PublicReferralCommand.OnReferral command, CommandOptions options) {
    return runner.onPartnership(
        user,
        TOPIC,
        command,
        options,
        context -> {
          if (command instanceof PublicReferralCommand.RecordReferralConflict conflict) {
            new PublicReferralHandler(context, cases).recordConflict(conflict);
          } else {
            handler(context).handle(command);
          }
          return viewAndLog(context.request(), command.referral())
              .orElseGet(
                  () -> new PublicReferralReader(context.request()).closed(command.referral()));
        },
        () -> view(user, command.referral()));
  }

  private PublicReferralHandler handler(CommandContext context) {
    if (!context.caller().canManageCases()) {
      throw RollbackException.notFound("referral");
    }
    return new PublicReferralHandler(context, cases);
  }
}
