package org.candour.application.work.reminders;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.NoticeQueries;
import org.candour.application.messaging.mail.NoticeRecipients;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.messaging.mail.OutboxRow.State;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Handles notices sent by email.
 *
 * <p>A notice counts as given once every recipient has been notified. If the mail server accepted
 * it for all of them, the step is recorded on behalf of the sender, at the time of the last email.
 * If other recipients remain, the user who notifies them records the step.
 */
public record NoticeService(QueryRunner queries) {

  /**
   * Returns the notices that the user can send in a case now, or empty if they have no access to
   * it.
   */
  public Optional<List<NoticeView>> of(TenantUser user, String reference) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) -> Optional.of(new NoticeQueries(request, opened).all()));
  }

  /**
   * Records the notices that have been fully delivered. Works from the stored outbox, so it does
   * not matter which node sent the emails or whether the service restarted in between.
   */
  public void recordDelivered(PartnershipId partnership) {
    List<List<OutboxRow>> all =
        queries.inTransactionWithRetry(
            tx -> List.copyOf(groupByDispatch(mailEnqueuer(partnership, tx)).values()));
    all.stream()
        .filter(NoticeService::allFinished)
        .forEach(rows -> settle(partnership, rows.get(0)));
  }

  private MailEnqueuer mailEnqueuer(PartnershipId partnership, Store.Tx tx) {
    Instant now = Clocks.now(queries.clock(), partnership, tx);
    return new MailEnqueuer(
        partnership, tx, new PartnershipData(partnership, tx, queries.cache(), now), now);
  }

  private static Map<String, List<OutboxRow>> groupByDispatch(MailEnqueuer context) {
    return NoticeQueries.unsettled(context).stream()
        .collect(
            Collectors.groupingBy(NoticeService::dispatchKey, TreeMap::new, Collectors.toList()));
  }

  /** Returns the grouping key: the case and the entry that sent the notice. */
  private static String dispatchKey(OutboxRow row) {
    return row.subject() + "/" + row.occurrence();
  }

  /**
   * Returns whether every email was sent or dropped. A failed email blocks the notice until a user
   * resolves it.
   */
  private static boolean allFinished(List<OutboxRow> rows) {
    return rows.stream().allMatch(row -> row.state() == State.SENT || row.state() == State.DROPPED);
  }

  private void settle(PartnershipId partnership, OutboxRow outboxRow) {
    Optional<Caller> sender = sender(partnership, outboxRow).flatMap(queries::resolveCaller);
    queries.inTransactionWithRetry(
        tx -> {
          MailEnqueuer context = mailEnqueuer(partnership, tx);
          List<OutboxRow> rows =
              groupByDispatch(context).getOrDefault(dispatchKey(outboxRow), List.of());
          if (!rows.isEmpty() && allFinished(rows) && !context.data().closed()) {
            sender
                .filter(caller -> noRecipientsRemain(context, outboxRow))
                .ifPresent(caller -> recordGiven(context, caller, rows));
            markSettled(context, rows);
          }
          return rows;
        });
  }

  private static boolean noRecipientsRemain(MailEnqueuer context, OutboxRow outboxRow) {
    LoadedCase loaded = context.load(outboxRow.subject());
    ReviewStepKey key = NoticeQueries.step(outboxRow);
    Optional<ReviewStatus> review = loaded.assessment().review(key.review());
    Optional<Step> step = review.flatMap(status -> status.step(key.step())).map(StepStatus::step);
    if (!(step.orElse(null) instanceof Step.Obligation duty)) {
      return false;
    }
    return NoticeRecipients.of(
            context,
            outboxRow.subject(),
            loaded.caseFile(),
            loaded.assessment(),
            review.orElseThrow(),
            duty)
        .allNotified();
  }

  private Optional<TenantUser> sender(PartnershipId partnership, OutboxRow outboxRow) {
    return queries.inTransactionWithRetry(
        tx -> {
          MailEnqueuer context = mailEnqueuer(partnership, tx);
          return context.load(outboxRow.subject()).journal().entries().stream()
              .filter(entry -> Long.toString(entry.sequence()).equals(outboxRow.occurrence()))
              .filter(entry -> entry.event() instanceof NoticeSent)
              .map(
                  (JournalEntry entry) ->
                      new TenantUser(partnership, entry.metadata().by().person()))
              .findFirst();
        });
  }

  /**
   * Records the step as done, unless it has since been recorded manually or is no longer required.
   */
  private static void recordGiven(MailEnqueuer context, Caller caller, List<OutboxRow> rows) {
    OutboxRow outboxRow = rows.get(0);
    ReviewStepKey step = NoticeQueries.step(outboxRow);
    RequestContext request =
        new RequestContext(caller, context.data(), context.tx(), context.now());
    Optional<CaseRow> row = context.caseById(outboxRow.subject());
    rows.stream()
        .filter(email -> email.state() == State.SENT)
        .flatMap(email -> email.endedAt().stream())
        .max(Comparator.naturalOrder())
        .ifPresent(
            last ->
                new CaseCommandHandler(new CommandContext(request, reportedAt(last)))
                    .appendIfAccepted(
                        row.orElseThrow(),
                        context.load(outboxRow.subject()).journal(),
                        List.of(
                            StepDone.byMail(
                                step.review(),
                                step.step(),
                                Long.parseLong(outboxRow.occurrence())))));
  }

  private static CommandOptions reportedAt(Instant last) {
    return CommandOptions.now().reportedAt(new AtInstant(last));
  }

  private static void markSettled(MailEnqueuer context, List<OutboxRow> rows) {
    for (OutboxRow row : rows) {
      context
          .repository(OutboxRepository.class)
          .end(
              context.partnership(),
              List.of(row.id()),
              row.state(),
              NoticeQueries.SETTLED,
              row.endedAt().orElse(context.now()));
    }
  }
}
