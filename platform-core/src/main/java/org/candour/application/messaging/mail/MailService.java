package org.candour.application.messaging.mail;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;

/** Email preferences and failed deliveries. */
public record MailService(CommandRunner runner, QueryRunner queries) {
  /** The number of rows deleted per transaction. */
  private static final int BATCH_SIZE = 1_000;

  /** How long an unsent outcome can keep the address of an erased referral. */
  private static final Duration ERASED_ADDRESS_KEPT = Duration.ofDays(7);

  /** Returns the email settings, or empty if the user has no role in the partnership. */
  public Optional<MailView> view(TenantUser user) {
    return queries.read(user, request -> new MailViewBuilder(request).view());
  }

  /**
   * Returns the number of failed emails that need the business unit's attention. Zero for other
   * users.
   */
  public int failed(TenantUser user) {
    return queries.read(user, MailService::failed).orElse(0);
  }

  /** Like {@link #failed(TenantUser)}, within an existing request. */
  public static int failed(RequestContext request) {
    return new MailViewBuilder(request).failed();
  }

  /** Changes the caller's email preference or retries a failed email. */
  public Outcome<MailView> execute(TenantUser user, MailCommand command, CommandOptions options) {
    return runner.onPartnership(
        user, "mail", command, options, context -> apply(context, command), () -> view(user));
  }

  private static MailView apply(CommandContext context, MailCommand command) {
    if (command instanceof MailCommand.SetEmailPreference chooseMail) {
      context
          .repository(OutboxRepository.class)
          .setDailyDigest(context.partnership(), context.person(), chooseMail.daily());
    } else {
      retry(context, (MailCommand.RetryEmail) command);
    }
    return new MailViewBuilder(context.request()).view();
  }

  /**
   * Sends calendar invitations to those newly expected at coming meetings, and removals to those
   * who no longer are. Idempotent.
   */
  public void updateInvitations(PartnershipId partnership) {
    queries.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(queries.clock(), partnership, tx);
          PartnershipData data = new PartnershipData(partnership, tx, queries.cache(), now);
          if (!data.closed()) {
            new MeetingInvitationNotifier(new MailEnqueuer(partnership, tx, data, now))
                .followMembership();
          }
          return partnership;
        });
  }

  /**
   * Purges sent emails and webhook messages older than the retention period. Sent notices are kept,
   * because their recipients and times are the evidence that notice was given.
   */
  public void purge(PartnershipId partnership, Duration retention) {
    queries.inTransactionWithRetry(
        tx -> {
          tx.repository(PublicReferralRepository.class)
              .forgetAddresses(partnership, queries.now().minus(ERASED_ADDRESS_KEPT));
          return true;
        });
    Instant before = queries.now().minus(retention);
    int deleted = BATCH_SIZE;
    while (deleted == BATCH_SIZE) {
      deleted =
          queries.inTransactionWithRetry(
              tx ->
                  tx.repository(OutboxRepository.class)
                      .purge(partnership, before, MailKind.NOTICE.code(), BATCH_SIZE));
    }
  }

  private static void retry(CommandContext context, MailCommand.RetryEmail sendAgain) {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can resend an email.")
              .withRemedy("Ask the business unit to resend it."));
    }
    if (!context
        .repository(OutboxRepository.class)
        .requeue(context.partnership(), sendAgain.mail(), context.now())) {
      throw RollbackException.refused(
          Reason.integrity("mail", "This email cannot be resent.")
              .withRemedy("Check the list. It may already have been resent."));
    }
  }
}
