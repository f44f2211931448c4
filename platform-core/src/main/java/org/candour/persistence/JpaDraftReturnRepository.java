package org.candour.persistence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    return rows.list("draftAnswer.of", JpaDraftAnswer.class, key(partnership, returnKey)).stream()
        .map(JpaDraftAnswer::row)
        .toList();
  }

  @Override
  public boolean put(PartnershipId partnership, ReturnKey returnKey, DraftAnswerRow row) {
    if (row.number() == 1) {
      rows.insert(new JpaDraftAnswer(partnership, returnKey, row));
      return true;
    }
    Map<String, Object> parameters = new HashMap<>(key(partnership, returnKey));
    parameters.putAll(
        Map.of(
            "field",
            row.field(),
            "number",
            row.number(),
            "previous",
            row.number() - 1,
            "person",
            row.person().value(),
            "at",
            row.at(),
            "content",
            row.content()));
    return rows.executeUpdate("draftAnswer.replace", parameters) > 0;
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
    return rows
        .list(
            "returnApproval.involving",
            JpaReturnApproval.class,
            Map.of("p", partnership.value(), "person", person.value()))
        .stream()
        .map(JpaReturnApproval::row)
        .toList();
  }

  @Override
  public boolean remove(PartnershipId partnership, ReturnKey returnKey) {
    rows.executeUpdate("returnApproval.delete", key(partnership, returnKey));
    return rows.executeUpdate("draftAnswer.deleteAll", key(partnership, returnKey)) > 0;
  }

  private static Map<String, Object> key(PartnershipId partnership, ReturnKey returnKey) {
    return Map.of(
        "p",
        partnership.value(),
        "subject",
        returnKey.subject(),
        "review",
        returnKey.review(),
        "step",
        returnKey.step(),
        "agency",
        returnKey.agency());
  }
}
