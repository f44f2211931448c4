package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseWordsRepository;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** The SQL implementation of {@link CaseWordsRepository}. */
public record SqlCaseWordsRepository(Sql sql) implements CaseWordsRepository {
  @Override
  public List<WordsRow> of(PartnershipId partnership, Collection<String> caseIds) {
    if (caseIds.isEmpty()) {
      return List.of();
    }
    return sql.query(
        "select case_id, tag, place, bits from case_words force index (primary)"
            + " where partnership = ? and case_id in ("
            + Sql.placeholders(caseIds)
            + ")",
        row ->
            new WordsRow(
                row.getString(1),
                ByteString.of(row.getBytes(2)),
                row.getLong(3),
                ByteString.of(row.getBytes(4))),
        List.of(partnership, caseIds));
  }

  /** Each case is a range of the primary key, so the database reads none of its earlier values. */
  @Override
  public List<StoredValue> valuesAfter(PartnershipId partnership, Map<String, Long> sequences) {
    if (sequences.isEmpty()) {
      return List.of();
    }
    List<Object> values = new ArrayList<>(List.of(partnership));
    sequences.forEach((caseId, sequence) -> values.addAll(List.of(caseId, sequence)));
    return sql.query(
        SqlJournalRepository.VALUES_BY_KEY
            + "("
            + String.join(
                " or ", Collections.nCopies(sequences.size(), "subject = ? and place > ?"))
            + ")",
        SqlJournalRepository::value,
        values);
  }

  @Override
  public List<CaseRow> outdated(PartnershipId partnership) {
    return sql.query(
        "select c.* from review_case c left join case_words w"
            + " on w.partnership = c.partnership and w.case_id = c.id"
            + " where c.partnership = ? and not (w.tag <=> c.tag) order by c.id",
        SqlCaseRepository::row,
        List.of(partnership));
  }

  @Override
  public void put(PartnershipId partnership, WordsRow row) {
    sql.update(
        "insert into case_words (partnership, case_id, tag, place, bits) values (?, ?, ?, ?, ?)"
            + " on duplicate key update tag = values(tag), place = values(place), bits = values(bits)",
        partnership,
        row.caseId(),
        row.tag(),
        row.sequence(),
        row.bits());
  }
}
