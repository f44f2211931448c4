package org.candour.application.common.store.imports;

import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/** The remembered import choices, by fingerprint. A scope is one kind of import by one agency. */
public interface ImportChoiceRepository {
  /** The most characters in a choice. */
  int MAX_CHOICE_LENGTH = 2_000;

  Map<String, String> of(PartnershipId partnership, String scope);

  void put(PartnershipId partnership, String scope, String fingerprint, String choice);
}
