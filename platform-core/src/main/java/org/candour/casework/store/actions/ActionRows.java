package org.candour.casework.store.actions;

import java.util.List;
import org.candour.tenancy.PartnershipId;

/** The projection of actions across cases, built from the case journals. */
public interface ActionRows {
  /** The maximum length of a list. */
  int MOST = 2000;

  /** Replaces all rows of a case. */
  void replace(PartnershipId p, String caseId, List<ActionRow> rows);

  /** Lists the actions that the caller may see, soonest first. */
  List<ActionItem> list(PartnershipId p, ActionsFor to, ActionFilter filter);
}
