package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The SQL implementation of {@link ReferralAccessRepository}. */
public record SqlReferralAccessRepository(Sql sql) implements ReferralAccessRepository {
  private static final String IN_STATE = " where r.partnership = ? and r.state = ?";

  @Override
  public List<Exclusion> exclusions(PartnershipId partnership, PublicReferralRow.State state) {
    if (state == PublicReferralRow.State.ACCEPTED) {
      return sql.query(
          "select r.reference, x.person, x.case_id from public_referral r"
              + " join case_exclusion x on x.partnership = r.partnership and x.case_id = r.case_id"
              + IN_STATE,
          SqlReferralAccessRepository::exclusion,
          List.of(partnership, state.name()));
    }
    return sql.query(
        "select r.reference, x.person, x.case_id from referral_match m straight_join"
            + " public_referral r on m.partnership = r.partnership and m.referral = r.reference"
            + " join case_exclusion x on x.partnership = m.partnership and x.case_id = m.case_id"
            + IN_STATE
            + " union all select r.reference, c.person, null from referral_conflict c straight_join"
            + " public_referral r on c.partnership = r.partnership and c.referral = r.reference"
            + IN_STATE,
        SqlReferralAccessRepository::exclusion,
        List.of(partnership, state.name(), partnership, state.name()));
  }

  @Override
  public List<Exclusion> ownConflicts(PartnershipId partnership) {
    return sql.query(
        "select c.referral, c.person, null from referral_conflict c straight_join"
            + " public_referral r on c.partnership = r.partnership and c.referral = r.reference"
            + " where c.partnership = ? and r.state in ('WAITING', 'DECLINED')",
        SqlReferralAccessRepository::exclusion,
        List.of(partnership));
  }

  private static Exclusion exclusion(ResultSet row) throws SQLException {
    return new Exclusion(
        row.getString(1), new PersonId(row.getString(2)), Optional.ofNullable(row.getString(3)));
  }

  @Override
  public List<Waiting> oldestWaiting(PartnershipId partnership, int maximum) {
    return sql.query(
        "select reference, received_at from public_referral force index (public_referral_oldest)"
            + " where partnership = ? and state = 'WAITING' order by received_at, reference limit ?",
        row -> new Waiting(row.getString(1), SqlTimestamps.read(row, 2).orElseThrow()),
        List.of(partnership, maximum));
  }

  @Override
  public List<String> unmatched(PartnershipId partnership) {
    return sql.strings(
        "select reference from public_referral where partnership = ? and matched = false"
            + " and state in ('WAITING', 'DECLINED')",
        List.of(partnership));
  }

  @Override
  public List<String> casesWithExclusions(PartnershipId partnership) {
    return sql.strings(
        "select distinct case_id from case_exclusion where partnership = ?", List.of(partnership));
  }

  @Override
  public void addMatches(PartnershipId partnership, String caseId, List<String> references) {
    sql.insertNewRows(
        "referral_match (partnership, referral, case_id)",
        references.stream()
            .map(reference -> List.of(partnership.value(), reference, caseId))
            .toList());
  }

  @Override
  public void markMatched(PartnershipId partnership, String reference) {
    sql.update(
        "update public_referral set matched = true where partnership = ? and reference = ?",
        partnership,
        reference);
  }

  @Override
  public void setConflict(
      PartnershipId partnership, String reference, PersonId person, boolean conflicted) {
    List<String> key = List.of(partnership.value(), reference, person.value());
    if (conflicted) {
      sql.insertNewRows("referral_conflict (partnership, referral, person)", List.of(key));
    } else {
      sql.update(
          "delete from referral_conflict where partnership = ? and referral = ? and person = ?",
          key.toArray());
    }
  }
}
