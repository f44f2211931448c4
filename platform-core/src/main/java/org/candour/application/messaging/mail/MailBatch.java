package org.candour.application.messaging.mail;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.candour.domain.tenancy.PersonId;

/**
 * Collects notifications and enqueues them together, so that a long transaction locks rows of the
 * outbox only at its end.
 */
public final class MailBatch {
  private final MailEnqueuer context;
  private final List<OutboxRow> rows = new ArrayList<>();

  public MailBatch(MailEnqueuer context) {
    this.context = context;
  }

  /** Adds what {@link MailEnqueuer#enqueue} would enqueue. */
  public void add(
      Collection<PersonId> people, MailKind kind, String subject, String about, String occurrence) {
    rows.addAll(context.rows(people, kind, subject, about, occurrence));
  }

  /** Enqueues everything that has been added. */
  public void enqueue() {
    context.put(rows);
    rows.clear();
  }
}
