package org.candour.persistence;

import java.util.List;
import org.candour.application.common.store.webhooks.WebhookRepository;
import org.candour.application.common.store.webhooks.WebhookRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.JpaWebhook;

/** The JPA repository for webhook subscriptions. */
record JpaWebhookRepository(JpaRowAccess rows) implements WebhookRepository {

  @Override
  public List<WebhookRow> all(PartnershipId partnership) {
    return rows.list(
        "webhook.active", JpaWebhook.class, Parameters.in(partnership), JpaWebhook::row);
  }

  @Override
  public void put(PartnershipId partnership, WebhookRow row) {
    rows.merge(new JpaWebhook(partnership, row));
  }
}
