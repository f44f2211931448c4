package org.candour.application.cases.referral;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import org.candour.application.common.store.referral.ReferralDraftRepository;
import org.candour.application.common.store.referral.ReferralDraftRepository.Kind;
import org.candour.application.common.store.referral.ReferralDraftRepository.Use;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Bounds what drafts store, within a transaction. A partnership's visitors share one allowance, and
 * each signed-in person has their own. Answers and files are counted apart, so that files never
 * cost anyone their typing.
 *
 * @param erased collects the files whose content can be removed after the commit
 * @param onGrowth is told the room in use whenever visitors' answers take more
 */
record DraftRoom(
    PartnershipId partnership,
    ReferralDraftRepository drafts,
    Instant now,
    List<String> erased,
    LongConsumer onGrowth) {
  /** The bytes allowed for answers, and again for files. */
  static final long ALLOWANCE = 1024L * 1024 * 1024;

  /** The least that a draft counts for. This bounds their number, and reserves room to finish. */
  static final int RESERVED = 64 * 1024;

  /** Nothing is taken from a draft that was used this recently. */
  static final Duration AT_WORK = Duration.ofHours(2);

  /** Returns the bytes that cannot be freed. */
  private long inUse(Kind kind, String person) {
    return drafts.used(partnership, kind, person, now.minus(AT_WORK));
  }

  /** Frees what has been unused longest until the bytes fit. Returns false if they cannot. */
  boolean make(Kind kind, String person, long bytes) {
    long inUse = inUse(kind, person) + bytes;
    if (inUse > ALLOWANCE) {
      return false;
    }
    if (kind == Kind.ANSWERS && person.isEmpty()) {
      onGrowth.accept(inUse);
    }
    long excess = drafts.used(partnership, kind, person, Instant.EPOCH) + bytes - ALLOWANCE;
    if (excess <= 0) {
      return true;
    }

    Iterator<Use> idle = drafts.idle(partnership, kind, person, now.minus(AT_WORK)).iterator();
    while (excess > 0 && idle.hasNext()) {
      Use use = idle.next();
      if (kind == Kind.FILES) {
        eraseFile(use.id());
      } else {
        delete(use.id());
      }
      excess -= use.bytes();
    }
    return true;
  }

  boolean delete(String draft) {
    eraseFiles(draft);
    return drafts.delete(partnership, draft);
  }

  void eraseFiles(String draft) {
    drafts.files(partnership, draft).forEach(this::eraseFile);
  }

  void eraseFile(String file) {
    if (drafts.eraseFile(partnership, file)) {
      erased.add(file);
    }
  }
}
