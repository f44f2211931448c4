package org.candour.application.common.store.actions;

import java.util.List;
import org.candour.domain.tenancy.PartnershipId;

/** The projection of actions across cases, built from the case journals. */
public interface ActionRepository {
  /** The maximum length of a list. */
  int MOST = 2000;

  /** Replaces all rows of a case. */
  void replace(PartnershipId partnership, String caseId, List<ActionRow> rows);

  /** Lists the actions that the caller may see, soonest first. */
  List<ActionItem> list(PartnershipId partnership, ActionAccessScope scope, ActionFilter filter);

  /**
   * Returns up to {@code maximum} actions in any state that the caller is responsible for, in no
   * order.
   */
  List<ActionItem> owned(PartnershipId partnership, ActionAccessScope scope, int maximum);
}
