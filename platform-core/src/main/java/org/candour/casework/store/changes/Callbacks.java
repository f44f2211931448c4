package org.candour.casework.store.changes;

import java.util.List;
import org.candour.tenancy.PartnershipId;

/** Stores webhook subscriptions. */
public interface Callbacks {
  /** Returns the active webhooks, oldest first. */
  List<CallbackRow> all(PartnershipId p);

  /** Inserts or updates a webhook. */
  void put(PartnershipId p, CallbackRow row);
}
