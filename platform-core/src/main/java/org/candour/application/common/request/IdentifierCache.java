package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.words.WordFilter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Keeps each case's or referral's identifiers while its version tag and the policy's versions are
 * unchanged, for no longer than its assessment. It keeps each case's words in the same way.
 */
final class IdentifierCache {
  private static final long MAX_BYTES = 32L << 20;
  private static final int BYTES_PER_NAME = 400;
  private static final long MAX_WORD_BYTES = 16L << 20;
  private static final int BYTES_PER_CASE = 400;

  private record Tagged(ByteString tag, List<Integer> policies, CaseIdentifiers identifiers) {}

  private record TaggedWords(ByteString tag, List<WordFilter> words) {}

  private final BoundedCache<TaggedWords> words =
      new BoundedCache<>(
          expiring(),
          MAX_WORD_BYTES,
          tagged -> BYTES_PER_CASE + tagged.words().stream().mapToLong(WordFilter::bytes).sum());

  private final BoundedCache<Tagged> cases =
      new BoundedCache<>(
          expiring(),
          MAX_BYTES,
          tagged ->
              BYTES_PER_NAME
                  * (tagged.identifiers().names().size()
                      + tagged.identifiers().safety().size()
                      + tagged.identifiers().restricted().sentences().size()
                      + tagged.identifiers().restricted().places().size()
                      + 3L));

  private static Caffeine<Object, Object> expiring() {
    return Caffeine.newBuilder()
        .expireAfterWrite(AssessmentCache.LIFETIME)
        .scheduler(Scheduler.systemScheduler());
  }

  Optional<CaseIdentifiers> get(
      PartnershipId partnership, String id, ByteString tag, List<Integer> policies) {
    return cases
        .get(new JournalKey(partnership, id))
        .filter(tagged -> tagged.tag().equals(tag) && tagged.policies().equals(policies))
        .map(Tagged::identifiers);
  }

  void put(
      PartnershipId partnership,
      String id,
      ByteString tag,
      List<Integer> policies,
      CaseIdentifiers identifiers) {
    cases.put(new JournalKey(partnership, id), new Tagged(tag, policies, identifiers));
  }

  Optional<List<WordFilter>> words(PartnershipId partnership, CaseRow row) {
    return words
        .get(new JournalKey(partnership, row.id()))
        .filter(tagged -> tagged.tag().equals(row.tag()))
        .map(TaggedWords::words);
  }

  void putWords(PartnershipId partnership, CaseRow row, List<WordFilter> found) {
    words.put(new JournalKey(partnership, row.id()), new TaggedWords(row.tag(), found));
  }

  void evict(PartnershipId partnership) {
    words.evict(partnership);
    cases.evict(partnership);
  }
}
