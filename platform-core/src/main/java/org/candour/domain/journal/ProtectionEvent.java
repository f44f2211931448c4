package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** What a case protects, where each copy came from, and what people have decided about it. */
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

  /** The kind of record that a protection was copied from. */
  @Stored
  enum Origin {
    CASE,
    REFERRAL
  }

  /**
   * The protection that another was copied from.
   *
   * @param id a case's id, or the reference of a referral that was waiting
   */
  @Stored
  record Source(Origin origin, String id, ProtectionKey protection) {
    public static Source inCase(String caseId, ProtectionKey protection) {
      return new Source(Origin.CASE, caseId, protection);
    }

    public static Source inReferral(String reference, ProtectionKey protection) {
      return new Source(Origin.REFERRAL, reference, protection);
    }
  }

  /** Why a protection was copied. */
  @Stored
  enum Ground {
    SAME_PERSON,
    SAME_HOUSE,
    LINK
  }

  /**
   * The source of a copy. It follows the entry that puts the copy in force, has no effect of its
   * own, and is shown in no one's history. A copy with several sources has one such entry for each.
   *
   * <p>A stored copy has no source if release 1.2.0 or earlier made it, or if 1.3.0 made it while a
   * node of such a release was serving. Never guess a missing source.
   */
  @Stored("protection-carried")
  record ProtectionCarried(ProtectionKey protection, Source source, Ground ground)
      implements ProtectionEvent {}

  /** What can be decided about a protection. */
  @Stored
  enum Decision {
    /** Marks the protection, and the phrases that it withholds at present, as checked. */
    KEEP,
    /**
     * The events that end the protection follow in the same command. It is not copied into this
     * case again until a person sets it anew.
     */
    LIFT,
    /**
     * Allows one phrase. {@code RestrictedQuotations} stops withholding the phrase once every
     * protection of its answer allows it.
     */
    ALLOW,
    /**
     * Only the service records this, in a copy whose source has ended. The copy stays in force
     * until a person lifts it.
     */
    CHECK_AGAIN
  }

  /** A person's decision about a protection, with their reason and any phrase that they allow. */
  @Stored("protection-reviewed")
  record ProtectionReviewed(ProtectionKey protection, Decision decision, Map<String, Value> answers)
      implements ProtectionEvent {
    public static final String REASON = "protection-reason";
    public static final String PHRASE = "protection-phrase";

    public ProtectionReviewed {
      answers = Map.copyOf(answers);
    }
  }
}
