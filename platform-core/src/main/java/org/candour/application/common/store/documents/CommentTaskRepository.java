package org.candour.application.common.store.documents;

import java.util.List;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The projection of who has a draft to comment on, or comments to answer. */
public interface CommentTaskRepository {
  /** Replaces the people who have such a task in a case. */
  void replace(PartnershipId partnership, String caseId, Set<PersonId> people);

  /** Returns the ids of the cases in which a person may have such a task, oldest first. */
  List<String> casesOf(PartnershipId partnership, PersonId person);
}
