package org.candour.application.common.store.webhooks;

import java.util.List;
import org.candour.domain.tenancy.PartnershipId;

/** Stores webhook subscriptions. */
public interface WebhookRepository {
  /** Returns the active webhooks, oldest first. */
  List<WebhookRow> all(PartnershipId partnership);

  /** Inserts or updates a webhook. */
  void put(PartnershipId partnership, WebhookRow row);
}
