package org.candour.config.repair;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.ReleaseMetadata;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;

/**
 * A bounded cache of policies whose examples all pass. A run takes seconds, and the same examples
 * are checked at editing, submission and approval.
 */
final class PassingExamplesCache {
  private static final int MAX_ENTRIES = 10_000;

  private static final Cache<ByteString, Boolean> KNOWN =
      Caffeine.newBuilder().maximumSize(MAX_ENTRIES).executor(Runnable::run).build();

  private PassingExamplesCache() {}

  /**
   * Hashes what the results depend on: the effective date, the text without its release metadata,
   * and the examples.
   */
  static ByteString key(Framework held, PolicyText policy) {
    return ByteString.utf8(
            String.join(
                "\0",
                held.inForceFrom().toString(),
                ReleaseMetadata.strip(policy.text()),
                policy.examples()))
        .sha256();
  }

  static boolean contains(ByteString key) {
    return KNOWN.getIfPresent(key) != null;
  }

  static void add(ByteString key) {
    KNOWN.put(key, true);
  }
}
