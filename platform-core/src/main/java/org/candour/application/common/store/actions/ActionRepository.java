package org.candour.application.common.store.actions;

import java.util.List;
import org.candour.domain.tenancy.PartnershipId;

/** The projection of actions across cases, built from the case journals. */
public interface ActionRepository {
  /** The maximum length of a list. */
  int MOST = 2000;

  /** An action within a case. */
  record Key(String caseId, String action) {}

  /** Replaces all rows of a case. */
  void replace(PartnershipId partnership, String caseId, List<ActionRow> rows);

  /** Lists the actions that the caller may see, soonest first. */
  List<ActionItem> list(PartnershipId partnership, ActionAccessScope scope, ActionFilter filter);

  /** Returns those of these actions that the caller may see, in no order. */
  List<ActionItem> withKeys(PartnershipId partnership, ActionAccessScope scope, List<Key> keys);

  /**
   * Returns up to {@code maximum} actions in any state that the caller is responsible for, in no
   * order.
   */
  List<ActionItem> owned(PartnershipId partnership, ActionAccessScope scope, int maximum);
}
