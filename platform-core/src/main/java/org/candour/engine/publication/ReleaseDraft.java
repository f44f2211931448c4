package org.candour.engine.publication;

import java.util.List;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.tenancy.PersonId;

/** The content of one edition, as it was prepared. An erased text reads as empty. */
public record ReleaseDraft(JournalEntry entry) {
  public long number() {
    return entry.sequence();
  }

  public PublicationEvent.ReleasePrepared event() {
    return (PublicationEvent.ReleasePrepared) entry.event();
  }

  public PersonId author() {
    return entry.metadata().by().person();
  }

  public List<String> themes() {
    return event().themes();
  }

  public String title() {
    return entry.event().textOf(PublicationEvent.TITLE);
  }

  public String summary() {
    return entry.event().textOf(PublicationEvent.SUMMARY);
  }

  public String reviewer() {
    return entry.event().textOf(PublicationEvent.REVIEWER);
  }

  /** Returns the further names and nicknames to search for. They are never published. */
  public String otherNames() {
    return entry.event().textOf(PublicationEvent.OTHER_NAMES);
  }

  public String editionNote() {
    return entry.event().textOf(PublicationEvent.EDITION_NOTE);
  }
}
