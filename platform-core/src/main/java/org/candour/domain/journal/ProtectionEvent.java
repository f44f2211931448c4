package org.candour.domain.journal;

import java.util.List;
import org.candour.domain.storage.Stored;

/** An event that the service itself adds to a case, so that a protection outlasts its source. */
public sealed interface ProtectionEvent extends JournalEvent {

  /** One answer, by the sequence number of its entry and the id of its question. */
  @Stored
  record AnswerKey(long place, String field) {}

  /**
   * Words that repeat a restricted answer or an unsafe address. They are counted in words, not
   * letters, so that an erased word cannot be guessed from its length.
   *
   * @param cell the row and column, if the answer is a table; otherwise empty
   * @param from the index of the first word
   * @param to the index after the last word
   * @param source its place is 0 if a sent report quotes it from another record
   */
  @Stored
  record QuotedWords(AnswerKey answer, String cell, int from, int to, AnswerKey source) {}

  /** A file with the same content as a restricted one, by the entries that attached them. */
  @Stored
  record CopiedFile(long place, long source) {}

  /**
   * An answer that says where a person with a safety warning lives.
   *
   * @param member empty if the warning is in another case
   */
  @Stored
  record Whereabouts(AnswerKey answer, String member) {}

  /**
   * These are protected for as long as their restriction or warning stands. It holds no text or
   * hash.
   */
  @Stored("protections-recorded")
  record ProtectionsRecorded(
      List<QuotedWords> quotations, List<CopiedFile> files, List<Whereabouts> addresses)
      implements ProtectionEvent {
    public ProtectionsRecorded {
      quotations = List.copyOf(quotations);
      files = List.copyOf(files);
      addresses = List.copyOf(addresses);
    }
  }
}
