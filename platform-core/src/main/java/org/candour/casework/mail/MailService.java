package org.candour.casework.mail;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Undone;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;

/** Email preferences and failed deliveries. */
public record MailService(CommandRunner runner, QueryRunner queries) {
  /** The number of rows deleted per transaction. */
  private static final int TOGETHER = 1_000;

  /** Returns the email settings, or empty if the user has no role in the partnership. */
  public Optional<MailView> view(Who who) {
    return queries.read(who, request -> new MailViews(request).view());
  }

  /**
   * Returns the number of failed emails that need the business unit's attention. Zero for other
   * users.
   */
  public int failed(Who who) {
    return queries.read(who, request -> new MailViews(request).failed()).orElse(0);
  }

  /** Changes the caller's email preference or retries a failed email. */
  public Outcome<MailView> on(Who who, Command.OnMail command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          if (command instanceof Command.ChooseMail it) {
            change.tx().outbox().choose(who.partnership(), who.person(), it.daily());
          } else {
            again(change, (Command.SendAgain) command);
          }
          return new CommandRunner.Written<>(new MailViews(change.request()).view(), "mail");
        },
        where ->
            view(who)
                .<Outcome<MailView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  /**
   * Purges sent emails and webhook messages older than the retention period. Sent notices are kept,
   * because their recipients and times are the evidence that notice was given.
   */
  public void forget(PartnershipId p, Duration kept) {
    Instant before = queries.now().minus(kept);
    int gone = TOGETHER;
    while (gone == TOGETHER) {
      gone =
          queries
              .store()
              .untilDone(tx -> tx.outbox().forget(p, before, MailKind.NOTICE.code(), TOGETHER));
    }
  }

  private static void again(Change change, Command.SendAgain it) {
    if (!change.caller().runs()) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.authority("Only the business unit sends a mail again.")
                      .toMend("Ask somebody of the business unit."))));
    }
    if (!change.tx().outbox().again(change.partnership(), it.mail(), change.now())) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.integrity("mail", "This mail does not wait to be sent again.")
                      .toMend("Look at the list: it may be on its way already."))));
    }
  }
}
