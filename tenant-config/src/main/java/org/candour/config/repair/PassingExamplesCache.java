package org.candour.config.repair;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.candour.application.store.policy.PolicyText;
import org.candour.config.edit.ReleaseMetadata;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;

/**
 * A bounded cache of policies whose examples all pass. A run takes seconds, and the same examples
 * are checked at editing, submission and approval.
 */
final class PassingExamplesCache {
  private static final int MAX_ENTRIES = 100;

  private static final Set<ByteString> KNOWN =
      Collections.synchronizedSet(
          Collections.newSetFromMap(
              new LinkedHashMap<>() {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<ByteString, Boolean> eldest) {
                  return size() > MAX_ENTRIES;
                }
              }));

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
    return KNOWN.contains(key);
  }

  static void add(ByteString key) {
    KNOWN.add(key);
  }
}
