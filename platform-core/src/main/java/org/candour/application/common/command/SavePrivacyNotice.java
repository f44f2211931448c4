package org.candour.application.common.command;

import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.storage.Stored;

/**
 * Replaces the partnership's part of its privacy notice. Any text may be empty.
 *
 * @param fullNotice the URL of the partnership's own, fuller notice
 * @param published whether anyone may read it, even while nothing else of the partnership is public
 */
@Stored("SavePrivacyNotice")
@CommandLabel("Save the privacy notice")
public record SavePrivacyNotice(
    String controller,
    String officer,
    String lawfulBasis,
    String sharedWith,
    String fullNotice,
    boolean published)
    implements Command {

  /** Returns the text given for a detail. */
  public String text(PrivacyDetail detail) {
    return switch (detail) {
      case CONTROLLER -> controller;
      case OFFICER -> officer;
      case LAWFUL_BASIS -> lawfulBasis;
      case SHARED_WITH -> sharedWith;
      case FULL_NOTICE -> fullNotice;
    };
  }
}
