package org.candour.config.mending;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.edit.Release;
import org.candour.framework.Framework;
import org.candour.proof.Octets;

/**
 * A bounded cache of policies whose examples all pass. A run takes seconds, and the same examples
 * are checked at editing, submission and approval.
 */
final class SoundExamples {
  private static final int KEPT = 100;

  private static final Set<Octets> KNOWN =
      Collections.synchronizedSet(
          Collections.newSetFromMap(
              new LinkedHashMap<>() {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Octets, Boolean> eldest) {
                  return size() > KEPT;
                }
              }));

  private SoundExamples() {}

  /**
   * Hashes what the results depend on: the effective date, the text without its release metadata,
   * and the examples.
   */
  static Octets key(Framework held, PolicyText policy) {
    return Octets.utf8(
            String.join(
                "\0",
                held.inForceFrom().toString(),
                Release.without(policy.text()),
                policy.examples()))
        .sha256();
  }

  static boolean are(Octets key) {
    return KNOWN.contains(key);
  }

  static void know(Octets key) {
    KNOWN.add(key);
  }
}
