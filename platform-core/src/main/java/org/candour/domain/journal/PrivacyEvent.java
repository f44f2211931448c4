package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in a partnership's journal about its privacy notice. */
public sealed interface PrivacyEvent extends JournalEvent {
  /**
   * The partnership's part of the notice was replaced.
   *
   * @param published whether anyone may read it, even while nothing else of the partnership is
   *     public
   * @param answers by the key of each {@link PrivacyDetail} that was given. They can name an
   *     officer
   */
  @Stored("privacy-notice-saved")
  record PrivacyNoticeSaved(boolean published, Map<String, Value> answers) implements PrivacyEvent {
    public PrivacyNoticeSaved {
      answers = Map.copyOf(answers);
    }
  }
}
