package org.candour.application.common.request;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.StoredFramework;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Parses each published policy once, on first use. Requests for one text wait for the same parse,
 * which holds up no other text.
 */
final class PublishedFrameworks {
  private static final Logger LOG = Logger.getLogger(PublishedFrameworks.class.getName());

  private final Map<ByteString, Parse> byHash = new ConcurrentHashMap<>();
  private final PolicyTextService texts;

  PublishedFrameworks(PolicyTextService texts) {
    this.texts = texts;
  }

  /**
   * Returns a published version.
   *
   * @throws IllegalArgumentException if its text no longer loads, which is logged once
   */
  Framework of(PartnershipId partnership, StoredFramework stored) {
    return byHash.computeIfAbsent(stored.sha256(), hash -> new Parse()).result(partnership, stored);
  }

  /** The outcome for one text, with its own lock. The map's locks are shared between keys. */
  private final class Parse {
    private @Nullable Framework framework;
    private @Nullable IllegalArgumentException failure;

    synchronized Framework result(PartnershipId partnership, StoredFramework stored) {
      if (framework == null && failure == null) {
        try {
          framework = texts.published(stored.text());
        } catch (IllegalArgumentException e) {
          failure = e;
          LOG.log(Level.SEVERE, e, () -> describeFailure(partnership, stored));
        }
      }
      if (framework == null) {
        throw new IllegalArgumentException(describeFailure(partnership, stored), failure);
      }
      return framework;
    }
  }

  private static String describeFailure(PartnershipId partnership, StoredFramework stored) {
    return "Cannot load the framework of " + partnership + ", version " + stored.version();
  }
}
