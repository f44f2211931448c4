package org.candour.engine.publication;

import java.util.List;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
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
    return text(entry.event(), PublicationEvent.TITLE);
  }

  public String summary() {
    return text(entry.event(), PublicationEvent.SUMMARY);
  }

  public String reviewer() {
    return text(entry.event(), PublicationEvent.REVIEWER);
  }

  /** Returns the further names and nicknames to search for. They are never published. */
  public String otherNames() {
    return text(entry.event(), PublicationEvent.OTHER_NAMES);
  }

  public String editionNote() {
    return text(entry.event(), PublicationEvent.EDITION_NOTE);
  }

  /** Returns one of an event's texts, or an empty string. */
  public static String text(JournalEvent event, String key) {
    Value value = event.answers().get(key);
    return value != null && value.open() instanceof Value.Text text ? text.text() : "";
  }
}
