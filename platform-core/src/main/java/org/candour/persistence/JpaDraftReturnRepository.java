package org.candour.persistence;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.returns.DraftAnswerRow;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.application.common.store.returns.ReturnApprovalRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaDraftAnswer;
import org.candour.persistence.jpa.JpaReturnApproval;

/** The JPA repository for draft returns and their approvals. */
record JpaDraftReturnRepository(JpaRowAccess rows) implements DraftReturnRepository {

  @Override
  public List<DraftAnswerRow> of(PartnershipId partnership, ReturnKey returnKey) {
    return rows.list(
        "draftAnswer.of", JpaDraftAnswer.class, key(partnership, returnKey), JpaDraftAnswer::row);
  }

  @Override
  public boolean put(PartnershipId partnership, ReturnKey returnKey, DraftAnswerRow row) {
    if (row.number() == 1) {
      rows.insert(new JpaDraftAnswer(partnership, returnKey, row));
      return true;
    }
    Parameters parameters = key(partnership, returnKey);
    parameters
        .and("field", row.field())
        .and("number", row.number())
        .and("previous", row.number() - 1)
        .and("person", row.person())
        .and("at", row.at())
        .and("content", row.content());
    return rows.changes("draftAnswer.replace", parameters);
  }

  @Override
  public Optional<ReturnApprovalRow> findApproval(PartnershipId partnership, ReturnKey returnKey) {
    return rows.find("returnApproval.find", JpaReturnApproval.class, key(partnership, returnKey))
        .map(JpaReturnApproval::row);
  }

  @Override
  public void putApproval(PartnershipId partnership, ReturnApprovalRow row) {
    rows.executeUpdate("returnApproval.delete", key(partnership, row.of()));
    rows.insert(new JpaReturnApproval(partnership, row));
  }

  @Override
  public List<ReturnApprovalRow> approvalsInvolving(PartnershipId partnership, PersonId person) {
    return rows.list(
        "returnApproval.involving",
        JpaReturnApproval.class,
        Parameters.in(partnership).and("person", person),
        JpaReturnApproval::row);
  }

  @Override
  public boolean remove(PartnershipId partnership, ReturnKey returnKey) {
    rows.executeUpdate("returnApproval.delete", key(partnership, returnKey));
    return rows.changes("draftAnswer.deleteAll", key(partnership, returnKey));
  }

  private static Parameters key(PartnershipId partnership, ReturnKey returnKey) {
    return Parameters.in(partnership)
        .and("subject", returnKey.subject())
        .and("review", returnKey.review())
        .and("step", returnKey.step())
        .and("agency", returnKey.agency());
  }
}
