package org.candour.application.work.reminders;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Sends reminders for the items on each user's work list, on the days set by the policy, and
 * notifies the additional recipients it names of overdue work.
 *
 * <p>Idempotent: each recipient gets each reminder once per due date, however often this runs.
 */
public record ReminderService(QueryRunner queries) {
  private static final LocalTime EARLIEST_TIME = LocalTime.of(8, 0);

  /** A user who was notified about an item within this period gets no advance reminder for it. */
  static final Duration QUIET_PERIOD = Duration.ofDays(1);

  /**
   * Enqueues today's reminders for a partnership. Does nothing before 08:00 or on a non-working
   * day.
   */
  public void enqueue(PartnershipId partnership) {
    queries.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(queries.clock(), partnership, tx);
          PartnershipData data = new PartnershipData(partnership, tx, queries.cache(), now);
          MailEnqueuer context = new MailEnqueuer(partnership, tx, data, now);
          if (isWorkingTime(context) && !data.closed() && hasRecipients(context)) {
            new ReminderRun(context).enqueue(queries.cache());
          }
          return partnership;
        });
  }

  /** Returns when the passing of time next makes a partnership's reminders due. */
  public static Instant nextDue(PartnershipActivity activity, Instant now) {
    return activity.next(EARLIEST_TIME, now);
  }

  /**
   * Returns the partnerships in which a reminder may have become due since a job's last visit
   * without a new entry, because a quiet period has ended or a private task was saved.
   */
  public List<PartnershipId> partnershipsToRecheck(String job, Instant now) {
    return queries.inTransactionWithRetry(
        tx -> tx.repository(PendingWorkRepository.class).withEmailsOrTasks(job, QUIET_PERIOD, now));
  }

  private static boolean isWorkingTime(MailEnqueuer context) {
    return context.data().calendar().isWorkingDay(context.today())
        && !LocalTime.ofInstant(context.now(), LondonTime.LONDON).isBefore(EARLIEST_TIME);
  }

  private static boolean hasRecipients(MailEnqueuer context) {
    return !context.reachablePeople().isEmpty()
        || context.data().contacts().people().keySet().stream().anyMatch(PersonId::isProvisional);
  }

  /**
   * Returns the deduplication key, which is distinct for each reminder. Default reminders use the
   * plain key, to match rows already stored.
   */
  static String occurrence(String of, Reminder turn) {
    return turn.isDefault() ? of : of + "#" + turn.days();
  }

  /**
   * Returns the item's key, in the same format as {@link
   * org.candour.engine.participants.PendingTask}.
   */
  static String about(DueRow row) {
    return row.review().orElse(ReviewType.OF_CASE)
        + "/"
        + row.step()
        + "/"
        + row.responsibleParty();
  }
}
