package org.candour.domain.journal;

import java.util.Set;
import org.candour.domain.storage.Stored;

/** An event about a partnership's webhooks. */
public sealed interface WebhookEvent extends JournalEvent {
  /**
   * A webhook for case changes was switched on or off.
   *
   * @param webhook the webhook's id
   * @param server its host name
   * @param kinds the changes it subscribes to, as {@link ChangeKind} codes
   */
  @Stored("program-told")
  record WebhookSwitched(
      @Stored("callback") String webhook,
      String server,
      Set<String> kinds,
      @Stored("told") boolean enabled)
      implements WebhookEvent {
    public WebhookSwitched {
      kinds = Set.copyOf(kinds);
    }
  }
}
